package main

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"lockstep/fakezk/door"
	"lockstep/internal/capture"
	"lockstep/internal/export"
	"lockstep/tui"
)

// reception is where programs of somebody's are let in, to a server that Lockstep is or to real ones, and what is seen of them there.
type reception struct {
	listen string
	save   export.File
	screen bool
}

func (r *reception) register(cmd *cobra.Command, usual string) {
	cmd.Flags().StringVar(&r.listen, "listen", usual, "address to listen on; port 0 selects a free port")
	cmd.Flags().StringVar(&r.save.Path, "save", "", "record client activity to this .trace file")
	cmd.Flags().BoolVar(&r.screen, "tui", false, "show client activity live in the terminal")
	cmd.Flags().BoolVar(&r.save.Force, "force", false, "overwrite the --save file if it exists")
	cmd.MarkFlagFilename("save", traceSuffix[1:])
	cmd.RegisterFlagCompletionFunc("listen", cobra.FixedCompletions([]string{usual, "127.0.0.1:0"}, cobra.ShellCompDirectiveNoFileComp))
}

// check says what is wrong with the flags, before anything begins.
func (r *reception) check(cmd *cobra.Command, command []string) error {
	if len(command) > 0 && !cmd.Flags().Changed("listen") {
		r.listen = "127.0.0.1:0"
	}
	if _, _, err := net.SplitHostPort(r.listen); err != nil {
		return fmt.Errorf("--listen %s: expected host:port, as in %s", r.listen, usualAddress)
	}
	if r.save.Path != "" {
		if err := freeTrace(r.save); err != nil {
			return err
		}
	}
	if r.screen && len(command) > 0 {
		return fmt.Errorf("%s --tui -- %s: --tui cannot share the terminal with a command; run the command in another terminal, or use --save instead",
			cmd.Name(), command[0])
	}
	if r.screen {
		if err := tui.Undrawable(); err != nil {
			return fmt.Errorf("%s --tui %w", cmd.Name(), err)
		}
	}
	return nil
}

// welcome is who lets clients in, and what is said of it.
type welcome struct {
	serve        func(log func(string)) *door.Server
	chroot       string // appended to the address that clients are given
	tick         time.Duration
	ready, finds string // for a person, and for the record; that has the address in it
}

// open lets clients in until the command has ended, or the program is told to.
func (r *reception) open(cmd *cobra.Command, command []string, w welcome) (err error) {
	l, err := net.Listen("tcp", r.listen)
	if errors.Is(err, syscall.EADDRINUSE) {
		err = fmt.Errorf("%w; use --listen 127.0.0.1:0 to select a free port", err)
	}
	if err != nil {
		return &exitError{serverUnusable, err}
	}
	told := &remarks{cmd: cmd, wait: r.screen}
	defer told.flush()
	s := w.serve(told.add)
	defer s.Close()
	addr := l.Addr().(*net.TCPAddr)
	seen := &capture.Source{Server: s, Tick: w.tick}
	if r.save.Path != "" || r.screen {
		s.Record(capture.Limits, fmt.Sprintf(w.finds, addr))
	}
	if r.save.Path != "" {
		// The saver has its own notices, so that server warnings cannot crowd them out.
		notices := &remarks{cmd: cmd, wait: r.screen}
		defer notices.flush()
		finish := capture.StartCheckpoints(&capture.Source{Server: s, Tick: w.tick}, r.save, notices.add)
		defer func() { err = cmp.Or(finish(), err) }() // a signal or a failed command must not hide a failed save
	}
	s.Serve(l)
	if !addr.IP.IsLoopback() {
		told.add("warning: anyone who can reach this address can connect and inject faults")
	}
	if r.screen {
		return tui.Watch(cmd.Context(), seen, (&screenFlags{}).options(cmd)).Run()
	}
	if len(command) > 0 {
		return runBeside(command, addr.String()+w.chroot)
	}
	cmd.PrintErrf("%s Press Ctrl-C to stop.\n\n", w.ready)
	if _, err := fmt.Fprintln(cmd.OutOrStdout(), addr.String()+w.chroot); err != nil {
		return err
	}
	at := ""
	if addr.String()+w.chroot != usualAddress {
		at = " --server " + addr.String() + w.chroot
	}
	cmd.PrintErrf("\nTo inject a fault, run this in another terminal:\n\n  %s ctl expire /path/to/lock%s\n\n", invocation(), at)
	<-cmd.Context().Done()
	return cmd.Context().Err()
}
