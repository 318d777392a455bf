package main

import (
	"fmt"
	"net"

	"github.com/spf13/cobra"

	"lockstep/cmd/lockstep/internal/capture"
	"lockstep/internal/i18n"
	"lockstep/tui"
)

var servingText = i18n.Area("serving")

// listenFlags holds the flags that the serve and record commands share.
type listenFlags struct{ capture.Options }

func (f *listenFlags) register(cmd *cobra.Command, defaultAddr string) {
	f.Save.Flag = "save"
	cmd.Flags().StringVar(&f.Listen, "listen", defaultAddr, "address to listen on; port 0 selects a free port")
	cmd.Flags().StringVar(&f.Save.Path, "save", "", "record client activity to this .trace file")
	cmd.Flags().BoolVar(&f.Data, "data", false, "also record the first 32 bytes of znode data")
	cmd.Flags().BoolVar(&f.FullScreen, "tui", false, "show client activity live in the terminal")
	cmd.Flags().BoolVar(&f.Save.Force, "force", false, "overwrite the --save file if it exists")
	cmd.MarkFlagFilename("save", traceSuffix[1:])
	cmd.RegisterFlagCompletionFunc("listen", cobra.FixedCompletions([]string{defaultAddr, "127.0.0.1:0"}, cobra.ShellCompDirectiveNoFileComp))
}

// validate checks the flags. If there is a client command and --listen is not set, it selects a free port.
func (f *listenFlags) validate(cmd *cobra.Command, command []string) error {
	if len(command) > 0 && !cmd.Flags().Changed("listen") {
		f.Listen = "127.0.0.1:0"
	}
	if _, _, err := net.SplitHostPort(f.Listen); err != nil {
		return fmt.Errorf("--listen %s: expected host:port, as in %s", f.Listen, defaultAddress)
	}
	if f.Save.Path != "" {
		if err := checkTraceFile(f.Save); err != nil {
			return err
		}
	}
	if f.FullScreen && len(command) > 0 {
		return fmt.Errorf("%s --tui -- %s: --tui cannot share the terminal with a command; run the command in another terminal, or use --save instead",
			cmd.Name(), command[0])
	}
	if f.FullScreen {
		if err := tui.CheckTerminal(); err != nil {
			return fmt.Errorf("%s --tui %w", cmd.Name(), err)
		}
	}
	return nil
}

// serve runs an endpoint until the client command exits or, if there is none, until the user stops it.
func (f *listenFlags) serve(cmd *cobra.Command, e capture.Endpoint, command []string, chroot, readyMessage string) error {
	f.Log = logTo(cmd)
	return e.Serve(cmd.Context(), f.Options, func(addr string, source *capture.Source) error {
		if f.FullScreen {
			return tui.Watch(cmd.Context(), source, (&screenFlags{}).options(cmd)).Run()
		}
		addr += chroot
		if len(command) > 0 {
			return runClientCommand(command, addr)
		}
		cmd.PrintErrf("%s\n\n", readyMessage)
		if _, err := fmt.Fprintln(cmd.OutOrStdout(), addr); err != nil {
			return err
		}
		serverFlag := ""
		if addr != defaultAddress {
			serverFlag = " --server " + addr
		}
		cmd.PrintErrf("\n%s\n\n  %s ctl expire /path/to/lock%s\n\n", servingText.T("inject"), invocation(), serverFlag)
		<-cmd.Context().Done()
		return cmd.Context().Err()
	})
}
