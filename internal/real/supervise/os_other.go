//go:build !unix

package supervise

import (
	"os"
	"os/exec"
)

// These signals are placeholders. A guard needs a Unix shell, so no process is ever started on these systems.
var sigStop, sigContinue = os.Kill, os.Kill

// Detach does nothing on systems without sessions.
func Detach(*exec.Cmd) {}

func killGroup(int) {}
