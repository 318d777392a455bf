package scenarios

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
)

// names parses one name or a list of names.
func (b *binder) names(n *yamltree.Node) []string {
	if n.Kind == yamltree.Sequence {
		var names []string
		for _, item := range b.list(n, "clients") {
			if word, ok := b.word(item); ok {
				names = append(names, word)
			}
		}
		return names
	}
	v, desc, ok := b.value(n, "a client or a list of clients")
	if !ok {
		return nil
	}
	switch v := v.(type) {
	case string:
		return []string{v}
	case []any:
		var names []string
		for _, item := range v {
			word, ok := item.(string)
			if !ok {
				break
			}
			names = append(names, word)
		}
		if len(names) == len(v) && len(v) > 0 {
			return names
		}
	}
	b.report(n, desc, "a client or a list of clients")
	return nil
}

// targets parses the clients that a step applies to: either their names or exactly one of the selectors.
func (b *binder) targets(n *yamltree.Node, selectors ...string) []string {
	return b.targetsAmong(n, "client", selectors, b.plan.Processes)
}

// targetsAmong is like [binder.targets] for any nodes, which error messages call what.
func (b *binder) targetsAmong(n *yamltree.Node, what string, selectors, nodes []string) []string {
	names := b.names(n)
	for i, word := range names {
		at := n
		if n.Kind == yamltree.Sequence && len(names) == len(n.Items) {
			at = n.Items[i]
		}
		switch {
		case slices.Contains(selectors, word):
			if len(names) > 1 {
				b.report(at, quote(word)+" cannot be combined with other names", "")
			}
		case slices.Contains(names[:i], word):
			b.reportIfTaken(at, fmt.Sprintf("duplicate %s %s", what, quote(word)), "")
		case n.Kind == yamltree.Scalar && strings.Contains(word, ","):
			b.report(at, "a list of clients needs brackets", "")
			b.suggest("[" + word + "]")
		default:
			b.checkNodeName(at, what, word, selectors, nodes)
		}
	}
	return names
}

// checkNodeName records an error if word is not in nodes. The error lists the selectors and nodes as the valid choices.
// The check is skipped inside a branch that is not taken, and if the set of clients is unknown.
func (b *binder) checkNodeName(n *yamltree.Node, what, word string, selectors, nodes []string) {
	if b.clientsUnknown || b.inUntakenBranch || slices.Contains(nodes, word) {
		return
	}
	b.reportUnknownIn(guess.Node, n, what, word, slices.Concat(selectors, nodes))
}

// condition parses the value of an "until" step.
func (b *binder) condition(n *yamltree.Node) Condition {
	const expected = `settled, ended, "event 57", or a client and a state, such as "c1 waits"`
	text, ok := b.word(n)
	if !ok {
		return Condition{}
	}
	words := strings.Fields(text)
	switch len(words) {
	case 1:
		if state, ok := findState(words[0], true); ok && state != Happened {
			return Condition{State: state}
		}
		b.report(n, n.String(), expected)
		b.suggest(conditionMeant(text))
	case 2:
		if words[0] == Happened.String() {
			return Condition{State: Happened, Event: b.eventCount(n, words[1])}
		}
		b.checkNodeName(n, "client", words[0], nil, slices.Concat([]string{Somebody, Everybody, Nobody}, b.plan.Processes))
		state, ok := findState(words[1], false)
		if !ok {
			b.reportUnknownIn(guess.ClientState, n, "state", words[1], stateNames[Idle:])
		}
		return Condition{Who: words[0], State: state}
	default:
		b.report(n, n.String(), expected)
		b.suggest(conditionMeant(text))
	}
	return Condition{}
}

// eventCount parses the number in a condition such as "event 57".
func (b *binder) eventCount(n *yamltree.Node, word string) int {
	count, err := strconv.Atoi(word)
	if err != nil || count < 0 || count > maxEvents {
		b.report(n, n.String(), fmt.Sprintf(`"event" followed by an integer from 0 to %d`, maxEvents))
	}
	return count
}
