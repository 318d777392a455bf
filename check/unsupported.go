package check

import (
	"errors"
	"strings"

	"lockstep/mistake"
)

// unsupportedReason describes an error that stopped a client at something Lockstep does not simulate. That says nothing
// about the lock, so it makes the verdict inconclusive. It returns "" for any other error.
func unsupportedReason(halted error) string {
	at, ok := errors.AsType[*mistake.Error](halted)
	if !ok || !errors.Is(halted, errors.ErrUnsupported) {
		return ""
	}
	line, _, _ := strings.Cut(at.Error(), "\n")
	return line
}
