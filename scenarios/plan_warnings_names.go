package scenarios

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
)

// An unknownName is a string that an expression compares with a phase, a view or a client, but that names none. The result of
// that comparison cannot vary, so an invariant may hold without testing anything.
type unknownName struct {
	warning mistake.Error
	client  string // the string, if it is compared with a client
}

// clientLists names the results whose elements are clients.
var clientLists = []string{"acquired", "holders", "waiting"}

// checkComparedNames records the unknown names of an expression in the plan.
func (b *binder) checkComparedNames(source exprSource, f *expression.Formula) {
	for _, c := range f.ComparedStrings() {
		var found, client string
		var known []string
		_, isParam := b.plan.Params[c.Subject]
		switch {
		case c.Subject == ".phase":
			found = fmt.Sprintf("warning: no phase is called %q", c.Text)
			known = namesUpTo(trace.Running)
		case c.Subject == ".view":
			found = fmt.Sprintf("warning: no session state is called %q", c.Text)
			known = namesUpTo(trace.SessionClosed)
		case slices.Contains(clientLists, c.Subject) && !isParam && !b.mayGenerateClient(c.Text):
			found = fmt.Sprintf("warning: no client is called %q", c.Text)
			known = b.plan.Processes
			client = c.Text
		}
		if known == nil || slices.Contains(known, c.Text) {
			continue
		}
		at, exact := b.exprPos(source)
		if exact {
			at.Column += c.Offset
		}
		warning := b.source.ErrorAt(at, found, mistake.Either(quoteEach(known)))
		if meant := cmp.Or(participleOf(c.Text, known), mistake.Nearest(c.Text, known)); meant != "" {
			warning.Suggestion = quote(meant)
		}
		b.plan.unknownNames = append(b.plan.unknownNames, unknownName{*warning, client})
	}
}

var generatedClient = regexp.MustCompile(`^c[1-9]\d*$`)

// mayGenerateClient reports whether a parameter can raise the number of clients, so that one has the name.
func (b *binder) mayGenerateClient(name string) bool {
	processes := b.sections["processes"]
	return processes != nil && strings.HasPrefix(processes.Text, "=") && generatedClient.MatchString(name)
}

// namesUpTo returns the names of an enumeration's values, given the last one.
func namesUpTo[T trace.ProcPhase | trace.ConnState](last T) (names []string) {
	for value := T(0); value <= last; value++ {
		names = append(names, fmt.Sprint(value))
	}
	return names
}

func quoteEach(names []string) (quoted []string) {
	for _, name := range names {
		quoted = append(quoted, quote(name))
	}
	return quoted
}

// participleOf returns the name that is another form of a verb, as "holding" is of "holds", or "" if there is none.
func participleOf(verb string, names []string) string {
	if participle := strings.TrimSuffix(strings.ToLower(verb), "s") + "ing"; slices.Contains(names, participle) {
		return participle
	}
	return ""
}

// nameWarnings returns a warning for each unknown name, except a client that another value of a parameter adds.
func (p *Plan) nameWarnings() (warnings []*mistake.Error) {
	if len(p.unknownNames) == 0 {
		return nil
	}
	clients := map[string]bool{}
	for _, param := range p.Scenario.Params {
		variants, _ := p.variants(param)
		for _, variant := range variants {
			for _, name := range variant.Processes {
				clients[name] = true
			}
		}
	}
	reported := map[mistake.Error]bool{}
	for _, n := range p.unknownNames {
		if !clients[n.client] && !reported[n.warning] {
			reported[n.warning] = true
			warnings = append(warnings, &n.warning)
		}
	}
	return warnings
}
