// Package teatest helps tests to run Bubble Tea commands, press keys and measure screens.
package teatest

import (
	"reflect"
	"runtime"
	"strings"

	tea "charm.land/bubbletea/v2"
)

// IsTimer reports whether a command is the result of [tea.Tick]. A driver skips those, so that no test waits for a clock.
func IsTimer(cmd tea.Cmd) bool {
	return strings.Contains(runtime.FuncForPC(reflect.ValueOf(cmd).Pointer()).Name(), ".Tick.func")
}
