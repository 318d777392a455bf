package rdcore

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Dump returns the keys, cached scripts, watches, blocked clients and subscriptions as text.
func (c *Core) Dump() string {
	return fmt.Sprintln(Keys{c.keys}.Dump(), c.clientState(), c.channels)
}

// Dump returns the keys and their values as text.
func (k Keys) Dump() string {
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(k.keys)) {
		v := k.keys[key]
		fmt.Fprintf(&b, "%q %d %q %q", key, v.kind, v.text, v.hash)
		for _, m := range v.members {
			fmt.Fprintf(&b, " %q %s", m.name, formatScore(m.score))
		}
		if v.volatile {
			fmt.Fprint(&b, " expires ", v.expires)
		}
		b.WriteByte('\n')
	}
	return b.String()
}
