package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockstep/trace"
)

// A group is a set of nodes that do the same thing in one step, and share a sentence.
type group struct {
	key           string
	args          []string
	sentenceIndex int // index at which the group's sentence is inserted
	weight        int // weight of the group's sentence; 0 means groupWeight
	wakeups       int // for woken clients, the total number notified of the same change
	nodes         []trace.Node
}

// addToGroup adds n to the group with the given key and arguments, creating the group if necessary. The returned
// pointer is valid until the next call.
func (x *explainer) addToGroup(n trace.Node, key string, args ...string) *group {
	for i := range x.groups {
		if g := &x.groups[i]; g.key == key && slices.Equal(g.args, args) {
			if !slices.Contains(g.nodes, n) {
				g.nodes = append(g.nodes, n)
			}
			return g
		}
	}
	x.groups = append(x.groups, group{key: key, args: args, sentenceIndex: len(x.sentences), nodes: []trace.Node{n}})
	return &x.groups[len(x.groups)-1]
}

// inGroup reports whether n is in a group whose key has the given prefix.
func (x *explainer) inGroup(n trace.Node, prefix string) bool {
	return slices.ContainsFunc(x.groups, func(g group) bool { return strings.HasPrefix(g.key, prefix) && slices.Contains(g.nodes, n) })
}

// groupWeight is the default weight of a group's sentence.
const groupWeight = 5

// explainGroups inserts one sentence for each group.
func (x *explainer) explainGroups() {
	for i, g := range slices.Backward(x.groups) {
		key := x.plural(g.key, len(g.nodes))
		slices.Sort(g.nodes)
		args := append([]string{"who", List(nodeNames(x.cursor, g.nodes)), "count", fmt.Sprint(len(g.nodes))}, g.args...)
		if strings.HasPrefix(g.key, "woken") {
			args = append(args, "others", x.describeOtherWakeups(g.wakeups-len(g.nodes)))
		}
		x.sentences = slices.Insert(x.sentences, x.groups[i].sentenceIndex, sentence{x.format(key, args...), cmp.Or(g.weight, groupWeight)})
	}
}
