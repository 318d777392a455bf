package locktest

import (
	"slices"
	"strings"
)

// runtimeFunctions are the prefixes of the functions that surround the lock's code in a stack.
var runtimeFunctions = []string{"created by ", "panic(", "runtime.", "runtime/debug.", "iter.", "sync.(*WaitGroup).Go",
	"lockstep/sim.", "lockstep/fakezk.", "lockstep/realzk.", "lockstep/internal/"}

// lockCalls returns an indented line for each call of the lock's own code in a goroutine's stack, innermost first.
func lockCalls(stack string) (calls []string) {
	lines := strings.Split(stack, "\n")
	for i := 1; i < len(lines); i++ {
		function := lines[i-1]
		position, _, _ := strings.Cut(strings.TrimSpace(lines[i]), " +0x")
		arguments := strings.LastIndex(function, "(")
		isRuntime := slices.ContainsFunc(runtimeFunctions, func(prefix string) bool { return strings.HasPrefix(function, prefix) })
		// The file identifies this package, because an inlined closure is named after the user's function.
		isLockTest := strings.Contains(position, "/lock/locktest/") && !strings.Contains(position, "_test.go:")
		if strings.Contains(position, ".go:") && arguments > 0 && !isRuntime && !isLockTest {
			calls = append(calls, "    "+position+": "+function[:arguments])
		}
	}
	return calls
}
