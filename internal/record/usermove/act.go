package usermove

import (
	"fmt"
	"strings"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
)

// An Act is a move that is not a fault. Kind determines which other field applies.
type Act struct {
	Kind   Kind
	Client string
	For    time.Duration
	Znode  string
}

// String returns the act as [Parse] reads it, such as "release c1" or "wait 2s".
func (a Act) String() string {
	s := table[a.Kind]
	return strings.TrimSuffix(s.keyword+" "+s.argument.format(a), " ")
}

// Is reports whether text starts like an act, and so is not a fault.
func Is(text string) bool {
	_, _, ok := cutKeyword(text)
	return ok
}

func cutKeyword(text string) (kind Kind, value string, ok bool) {
	for kind, s := range table {
		if value, ok := strings.CutPrefix(text+" ", s.keyword+" "); ok {
			return Kind(kind), strings.TrimSuffix(value, " "), true
		}
	}
	return 0, "", false
}

// Parse reverses [Act.String].
func Parse(text string) (Act, error) {
	kind, value, ok := cutKeyword(text)
	if !ok {
		return Act{}, fmt.Errorf("unknown move %q; expected %s", text, mistake.Either(Keywords()))
	}
	a := Act{Kind: kind}
	if err := table[kind].argument.parse(&a, value, text); err != nil {
		return Act{}, err
	}
	return a, nil
}

// Messages holds the texts about acts.
var Messages = i18n.Area("acts")

// Name describes the act in a few words, in the display language.
func (a Act) Name() string {
	s := table[a.Kind]
	placeholder, value := s.argument.placeholder(a)
	return Messages.T(s.name, placeholder, value)
}

// Report returns the narration, in English, of an act that no event shows: a wait, or an order to which the client has no
// visible reaction. It gives the act a step of its own. The result is "" for a kind that an event always shows.
func (a Act) Report() string {
	s := table[a.Kind]
	if s.report == "" {
		return ""
	}
	placeholder, value := s.argument.placeholder(a)
	return Messages.English().T(s.report, placeholder, value)
}

// IsFinish reports whether text is the act that plays a run out.
func IsFinish(text string) bool {
	a, err := Parse(text)
	return err == nil && a.Kind == Finish
}
