package fakezk

import (
	"slices"
	"sort"

	"lockstep/sim"
)

// A watchTable holds a client's watches of one kind, sorted by path and then by registration order.
type watchTable []watchEntry

type watchEntry struct {
	path   string
	source uint32
}

// find returns the index of the first watch on path, or the index at which one would be inserted.
func (t watchTable) find(path string) int {
	return sort.Search(len(t), func(i int) bool { return t[i].path >= path })
}

func (t *watchTable) add(path string, source uint32) {
	if len(*t) == 0 {
		*t = append(*t, watchEntry{path, source})
		return
	}
	i := sort.Search(len(*t), func(i int) bool { return (*t)[i].path > path })
	*t = slices.Insert(*t, i, watchEntry{path, source})
}

// fire fires and removes the watches on path.
func (t *watchTable) fire(p *sim.Proc, path string, event *eventAnswer) {
	if len(*t) == 0 {
		return
	}
	from := t.find(path)
	to := from
	for to < len(*t) && (*t)[to].path == path {
		p.FireSource((*t)[to].source, event)
		to++
	}
	*t = append((*t)[:from], (*t)[to:]...)
}

// paths returns the watched paths, without duplicates.
func (t watchTable) paths() []string {
	paths := make([]string, len(t))
	for i, w := range t {
		paths[i] = w.path
	}
	return slices.Compact(paths)
}
