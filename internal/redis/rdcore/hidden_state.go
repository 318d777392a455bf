package rdcore

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// clientState encodes the cached scripts, watches and blocked clients. The encoding is deterministic, because package
// fmt sorts map keys.
func (c *Core) clientState() string {
	var state strings.Builder
	fmt.Fprint(&state, slices.Sorted(maps.Keys(c.scripts)))
	if len(c.watches) > 0 {
		fmt.Fprintf(&state, "%#v", c.watches)
	}
	for _, w := range c.waiters {
		fmt.Fprintf(&state, "%d%q", w.client, w.argv)
	}
	return state.String()
}

// HiddenState returns an encoding of the observable state that [Core.All] omits: cached scripts, watches, blocked
// clients, and the kind and internal structure of each value. It does not include subscriptions.
func (c *Core) HiddenState() string {
	state := []byte(c.clientState())
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		v := c.keys[key]
		state = fmt.Appendf(state, " %v %q", v.kind, v.hash)
		for _, m := range v.members {
			state = fmt.Appendf(state, " %d", len(m.name))
		}
	}
	return string(state)
}
