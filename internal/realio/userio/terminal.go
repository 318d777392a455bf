package userio

import (
	"sync/atomic"
	"time"
)

// borrowers counts the calls of [LendTerminal] that are in progress or have just returned.
var borrowers atomic.Int32

// LendTerminal calls run, which runs another program in the terminal. [TerminalLent] reports true during the call and
// for a short time afterwards.
func LendTerminal(run func() error) error {
	borrowers.Add(1)
	err := run()
	// Delay the decrement, because an interrupt that ended the program may reach this process slightly later.
	time.AfterFunc(200*time.Millisecond, func() { borrowers.Add(-1) })
	return err
}

// TerminalLent reports whether another program controls the terminal. If so, an interrupt is meant for that program,
// although the terminal sends it to the whole foreground process group.
func TerminalLent() bool { return borrowers.Load() > 0 }
