//go:build unix

package supervise

import (
	"os/exec"
	"syscall"
)

const sigStop, sigContinue = syscall.SIGSTOP, syscall.SIGCONT

const errAddressInUse = syscall.EADDRINUSE

// CheckServers returns an error if this system cannot run local servers. Every Unix can.
func CheckServers() error { return nil }

// Detach configures cmd to run in its own session, so that it receives no signals from the terminal.
func Detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }

// killGroup sends SIGKILL to the process group that pid leads. It does nothing if the group is empty.
func killGroup(pid int) { syscall.Kill(-pid, syscall.SIGKILL) }
