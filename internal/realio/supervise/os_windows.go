package supervise

import (
	"errors"
	"os"
	"os/exec"
	"syscall"

	"golang.org/x/sys/windows"
)

// These signals are placeholders. Windows cannot pause a process with a signal, and no [Process] is ever started there.
var sigStop, sigContinue = os.Kill, os.Kill

const errAddressInUse = windows.WSAEADDRINUSE

// CheckServers returns an error that names the alternatives, because the faults of local servers need Unix signals.
func CheckServers() error {
	return errors.New("cannot start local servers on Windows; use --on zk://host:port, or WSL")
}

// Detach configures cmd to run without a console, so that it survives Ctrl-C and the closing of the window.
func Detach(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.DETACHED_PROCESS | windows.CREATE_NEW_PROCESS_GROUP}
}
