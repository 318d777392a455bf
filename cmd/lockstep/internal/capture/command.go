package capture

import (
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"syscall"

	"lockstep/internal/realio/userio"
)

// AddressVariables are the environment variables from which programs commonly read their ZooKeeper address.
var AddressVariables = []string{"ZOOKEEPER", "ZK_CONNECT", "ZOOKEEPER_CONNECT"}

// RunClient runs a command with each of the [AddressVariables] set to addr, and forwards termination signals to it.
func RunClient(command []string, addr string) error {
	child := exec.Command(command[0], command[1:]...)
	child.Stdin, child.Stdout, child.Stderr, child.Env = os.Stdin, os.Stdout, os.Stderr, os.Environ()
	for _, name := range AddressVariables {
		child.Env = append(child.Env, name+"="+addr)
	}
	forwarded := []os.Signal{syscall.SIGTERM, syscall.SIGHUP}
	if terminal, err := os.Open("/dev/tty"); err == nil {
		terminal.Close() // the terminal already delivers Ctrl-C and Ctrl-\ to the command
	} else {
		forwarded = append(forwarded, syscall.SIGINT, syscall.SIGQUIT)
	}
	signals := make(chan os.Signal, 10)
	defer close(signals)
	for _, s := range slices.DeleteFunc(forwarded, signal.Ignored) {
		signal.Notify(signals, s)
	}
	defer signal.Stop(signals)
	if err := child.Start(); err != nil {
		return err
	}
	go func() {
		for s := range signals {
			child.Process.Signal(s) // fails harmlessly if the command has exited
		}
	}()
	return userio.LendTerminal(child.Wait)
}
