// Package act defines the moves of a driven run that are not faults, such as a release or the arrival of a client. It is
// intended for Lockstep's own use.
package act

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/i18n"
	"lockstep/mistake"
	"lockstep/trace/fault"
	"lockstep/trace/story"
	"lockstep/zk"
)

// Kind is the type of an [Act].
type Kind uint8

// The kinds of act. Release and GoOn send the same order, and differ only in how they are described.
const (
	Release Kind = iota // the holder Client releases its lock
	GoOn                // Client continues its job
	Start               // Client arrives
	GiveUp              // Client stops waiting for the lock
	Wait                // the time For passes
	Delete              // an operator deletes Znode
)

// keywords holds the first words of each kind of act, as in links and trace files.
var keywords = [...]string{Release: "release", GoOn: "go on", Start: "start", GiveUp: "give up", Wait: "wait", Delete: "delete"}

// Keywords returns the first words of each kind of act.
func Keywords() []string { return slices.Clone(keywords[:]) }

// shortcuts holds the key that makes each kind of act in a menu. No fault has one of these keys.
var shortcuts = [...]string{Release: "g", GoOn: "g", Start: "n", GiveUp: "v", Wait: "w", Delete: "z"}

// Key returns the kind's shortcut.
func (k Kind) Key() string { return shortcuts[k] }

// FinishKey is the shortcut that ends a driven run.
const FinishKey = "y"

// MaxWait is the longest time that one act lets pass.
const MaxWait = time.Hour

// An Act is a move that is not a fault. Kind determines which other field applies.
type Act struct {
	Kind   Kind
	Client string
	For    time.Duration
	Znode  string
}

// String returns the act as [Parse] reads it, such as "release c1" or "wait 2s".
func (a Act) String() string {
	argument := a.Client
	switch a.Kind {
	case Wait:
		argument = fault.Duration(a.For)
	case Delete:
		argument = a.Znode
	}
	return keywords[a.Kind] + " " + argument
}

// Is reports whether text starts like an act, and so is not a fault.
func Is(text string) bool {
	_, _, ok := cutKeyword(text)
	return ok
}

func cutKeyword(text string) (kind Kind, argument string, ok bool) {
	for kind, keyword := range keywords {
		if argument, ok := strings.CutPrefix(text+" ", keyword+" "); ok {
			return Kind(kind), strings.TrimSuffix(argument, " "), true
		}
	}
	return 0, "", false
}

// Parse reverses [Act.String].
func Parse(text string) (Act, error) {
	kind, argument, ok := cutKeyword(text)
	if !ok {
		return Act{}, fmt.Errorf("unknown move %q; expected %s", text, mistake.Either(keywords[:]))
	}
	a := Act{Kind: kind}
	switch kind {
	case Wait:
		d, err := time.ParseDuration(argument)
		if err != nil || d < time.Millisecond || d > MaxWait {
			return Act{}, fmt.Errorf("%q: expected a duration from 1ms to %s", text, fault.Duration(MaxWait))
		}
		a.For = d
	case Delete:
		if !zk.ValidPath(argument) || argument == "/" {
			return Act{}, fmt.Errorf("%q: expected the path of a znode", text)
		}
		a.Znode = argument
	default:
		if argument == "" || strings.Contains(argument, " ") {
			return Act{}, fmt.Errorf("%q: expected the name of one client", text)
		}
		a.Client = argument
	}
	return a, nil
}

// Messages holds the texts about acts.
var Messages = i18n.Area("acts")

// Name describes the act in a few words, in the display language.
func (a Act) Name() string {
	key := "name." + strings.ReplaceAll(keywords[a.Kind], " ", "-")
	switch a.Kind {
	case Wait:
		return Messages.T(key, "n", a.For.Seconds())
	case Delete:
		return Messages.T(key, "znode", story.ShortName(a.Znode))
	}
	return Messages.T(key, "who", a.Client)
}

// Report returns the narration, in English, of an act that no event shows: a wait, or an order to which the client has no
// visible reaction. It gives the act a step of its own.
func (a Act) Report() string {
	switch a.Kind {
	case Wait:
		return Messages.English().T("passed", "n", a.For.Seconds())
	case GiveUp:
		return Messages.English().T("ordered.give-up", "who", a.Client)
	}
	return Messages.English().T("ordered.go-on", "who", a.Client)
}
