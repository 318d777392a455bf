package scenarios

import (
	"lockstep/internal/record/usermove"
	"lockstep/internal/text/termtext"
	"lockstep/trace/fault"
)

// A Move is a user's intervention in a run. Kind determines which of the fields after At applies.
type Move struct {
	Kind MoveKind
	At   int // number of preceding events; see Recording.Boundary

	Fault   fault.Fault // the fault or recovery to inject
	Pick    Pick
	Act     string
	Command string

	digest string // user:hash, if Command is an addauth without its password; see shell_passwords.go
}

// A MoveKind says what a move does, and what becomes of the script. After any move, a script step that is not possible waits
// or is skipped. Any move but a PickMove also turns off narration and questions.
type MoveKind uint8

const (
	// EditMove marks the point at which an edited lock diverges.
	EditMove MoveKind = iota
	// CompleteMove is an EditMove that lets every client finish its job after the script ends.
	CompleteMove
	// AdaptMove is a CompleteMove that also lets clients release the lock in another order than the script expects.
	AdaptMove

	// FaultMove injects a fault, and the script continues.
	FaultMove
	// LastingFaultMove is a FaultMove that the script cannot undo or hide: an impaired holder keeps working, and healthy
	// clients still release the lock.
	LastingFaultMove
	// SettlingFaultMove is a LastingFaultMove after which a new holder keeps the lock until the others have reacted.
	SettlingFaultMove

	// DrivingFaultMove injects a fault and ends the script; see [Move.Drives].
	DrivingFaultMove
	// ActMove ends the script with a move that is not a fault, such as "release c1" or "wait 2s".
	ActMove

	// PickMove selects the simulator's next step.
	PickMove
	// CommandMove runs a line that was typed in a [Shell], once the previous command has finished.
	CommandMove
)

// CompleteAt returns a [CompleteMove].
func CompleteAt(event int) Move { return Move{Kind: CompleteMove, At: event} }

// AdaptAt returns an [AdaptMove].
func AdaptAt(event int) Move { return Move{Kind: AdaptMove, At: event} }

// FaultAt returns a move of one of the kinds that inject a fault.
func FaultAt(event int, kind MoveKind, f fault.Fault) Move {
	return Move{Kind: kind, At: event, Fault: f}
}

// ActAt returns an [ActMove]. [Recording.OptionsAt] lists the possible acts.
func ActAt(event int, act string) Move { return Move{Kind: ActMove, At: event, Act: act} }

// PickAt returns a [PickMove].
func PickAt(event int, p Pick) Move { return Move{Kind: PickMove, At: event, Pick: p} }

func commandAt(event int, command, digest string) Move {
	return Move{Kind: CommandMove, At: event, Command: command, digest: digest}
}

func finishAt(event int) Move { return ActAt(event, usermove.Act{Kind: usermove.Finish}.String()) }

// Drives reports whether the move ends the script, apart from the arrivals of its remaining clients. The run is then idle
// until the next move, and the scenario's expectations no longer apply.
func (m Move) Drives() bool { return m.Kind == DrivingFaultMove || m.Kind == ActMove }

// IsFault reports whether the move injects a fault or a recovery.
func (m Move) IsFault() bool { return m.Kind == FaultMove || m.Kind == DrivingFaultMove || m.lasts() }

func (m Move) lasts() bool { return m.Kind == LastingFaultMove || m.Kind == SettlingFaultMove }

// isEditMarker reports whether the move only adapts the script to an edited lock.
func (m Move) isEditMarker() bool {
	return m.Kind == EditMove || m.Kind == CompleteMove || m.Kind == AdaptMove
}

func (m Move) finishes() bool { return usermove.IsFinish(m.Act) }

// String describes the move, in script syntax for a fault or a pick.
func (m Move) String() string {
	switch {
	case m.IsFault():
		return m.Fault.String()
	case m.Kind == PickMove:
		return m.Pick.String()
	case m.Kind == CommandMove:
		return termtext.Escape(m.Command)
	case m.Kind == ActMove:
		return termtext.Escape(m.Act)
	}
	return "edited lock code"
}
