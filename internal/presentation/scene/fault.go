package scene

import (
	"strings"

	"lockstep/trace/fault"
)

// DescribeFault describes a fault in one line, without revealing its consequences.
func DescribeFault(f fault.Fault) string {
	if f.Kind == fault.Delay && f.By == 0 {
		return msg.T("fault.delay.off")
	}
	return msg.T("fault." + strings.ReplaceAll(f.Kind.String(), " ", "."))
}
