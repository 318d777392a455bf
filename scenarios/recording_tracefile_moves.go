package scenarios

import (
	"errors"
	"fmt"
	"strconv"
	"time"

	"lockstep/internal/record/usermove"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A savedMove is a move in a trace file. The fields that are set imply its kind.
type savedMove struct {
	At    int         `json:"at"`
	Fault *savedFault `json:"fault,omitempty"`
	Take  *savedPick  `json:"take,omitempty"`
	Act   string      `json:"act,omitempty"`

	Drives   bool `json:"drives,omitempty"`
	Complete bool `json:"complete,omitempty"`
	Lasting  bool `json:"lasting,omitempty"`
	Settles  bool `json:"settles,omitempty"`

	Command string `json:"command,omitempty"`
	Quoted  bool   `json:"quoted,omitempty"` // Command is a Go string literal, because it has control characters
	Digest  string `json:"digest,omitempty"` // see encodeDigest
}

type savedFault struct {
	Kind string `json:"kind"`
	Node string `json:"node"`
	From string `json:"from,omitempty"`
	By   string `json:"by,omitempty"`

	Operation string `json:"operation,omitempty"`
}

type savedPick struct {
	At   string `json:"at"`
	From string `json:"from,omitempty"`
}

func toSavedMove(m Move) savedMove {
	saved := savedMove{At: m.At, Act: m.Act, Command: m.Command, Digest: encodeDigest(m.digest)}
	switch m.Kind {
	case CommandMove:
		if m.Command != termtext.Escape(m.Command) {
			saved.Command = strconv.QuoteToASCII(m.Command)
			saved.Quoted = true
		}
	case PickMove:
		saved.Take = &savedPick{m.Pick.Node, m.Pick.From}
	case CompleteMove, AdaptMove:
		saved.Complete = true
		saved.Lasting = m.Kind == AdaptMove
	case FaultMove, LastingFaultMove, SettlingFaultMove, DrivingFaultMove:
		saved.Fault = &savedFault{Kind: m.Fault.Kind.String(), Node: m.Fault.Node, From: m.Fault.Peer, Operation: m.Fault.Operation}
		if m.Fault.Kind.Timed() {
			saved.Fault.By = expression.Format(m.Fault.By)
		}
		saved.Drives = m.Drives()
		saved.Lasting = m.lasts()
		saved.Settles = m.Kind == SettlingFaultMove
	}
	return saved
}

func (m savedMove) toMove(t *trace.Trace) (Move, error) {
	switch {
	case m.At < 0 || m.At > t.Len():
		return Move{}, fmt.Errorf("an action at event %d of %d", m.At, t.Len())
	case m.Quoted:
		command, err := strconv.Unquote(m.Command)
		if err != nil || command == "" {
			return Move{}, errors.New("an invalid quoted command")
		}
		return commandMove(m.At, command, m.Digest)
	case m.Command != "":
		return commandMove(m.At, m.Command, m.Digest)
	case m.Act != "":
		_, err := usermove.Parse(m.Act)
		return ActAt(m.At, m.Act), err
	case m.Fault != nil && m.Take != nil:
		return Move{}, errors.New("both fault and take")
	case m.Fault != nil:
		f, err := m.Fault.toFault()
		return FaultAt(m.At, m.faultKind(), f), err
	case m.Take != nil:
		return PickAt(m.At, Pick{currentName(t, m.Take.At), currentName(t, m.Take.From)}), nil
	case m.Complete && m.Lasting:
		return AdaptAt(m.At), nil
	case m.Complete:
		return CompleteAt(m.At), nil
	}
	return Move{Kind: EditMove, At: m.At}, nil
}

func (m savedMove) faultKind() MoveKind {
	switch {
	case m.Drives:
		return DrivingFaultMove
	case m.Lasting && m.Settles:
		return SettlingFaultMove
	case m.Lasting:
		return LastingFaultMove
	}
	return FaultMove
}

func (s *savedFault) toFault() (f fault.Fault, err error) {
	kind, ok := fault.Parse(s.Kind)
	if !ok {
		return f, fmt.Errorf("unknown fault %q", s.Kind)
	}
	f = fault.Fault{Kind: kind, Node: s.Node, Peer: s.From, Operation: s.Operation}
	if s.By != "" {
		f.By, err = time.ParseDuration(s.By)
	}
	return f, err
}
