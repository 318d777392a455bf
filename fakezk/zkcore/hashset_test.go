package zkcore

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestJavaHash(t *testing.T) {
	for s, want := range map[string]uint32{
		"":                0,
		"a":               97,
		"lock-0000000000": 0xcc7b6be2,
		"é":               233,
		"世界":              0x9e9f6, // 19990·31 + 30028
		"\U0001f512":      0xd83d*31 + 0xdd12,
	} {
		if got := javaHash(s); got != want {
			t.Errorf("%q: %#x, want %#x", s, got, want)
		}
	}
}

// The expected orders were observed on a real server.
func TestIterationOrder(t *testing.T) {
	sequential := func(n int) (names []string) {
		for i := range n {
			names = append(names, fmt.Sprintf("s-%010d", i))
		}
		return names
	}
	for _, c := range []struct{ add, remove, want string }{
		{"a e s-0000000002 s-0000000003", "", "a s-0000000003 e s-0000000002"},
		{"config quota", "", "config quota"},
		{"quota config", "", "config quota"},
		{"zookeeper a", "", "a zookeeper"},
		{strings.Join(sequential(7), " "), "", "s-0000000006 s-0000000001 s-0000000000 s-0000000003 s-0000000002 s-0000000005 s-0000000004"},
		// The table does not shrink.
		{strings.Join(sequential(7), " "), strings.Join(sequential(4), " "), "s-0000000006 s-0000000005 s-0000000004"},
		{strings.Join(sequential(7)[4:], " "), "", "s-0000000006 s-0000000005 s-0000000004"},
		// These names share a bucket in a table of 8, so they stay in insertion order.
		{"a i q y", "", "a i q y"},
		{"y q i a", "", "y q i a"},
		{"y q i a", "q", "y i a"},
	} {
		s := newNameSet(nil, childrenCapacity)
		for i, name := range strings.Fields(c.add) {
			s.add(name, int32(i))
		}
		for name := range strings.FieldsSeq(c.remove) {
			s.remove(name)
		}
		if got := strings.Join(s.list().names, " "); got != c.want {
			t.Errorf("%s without %s:\n got %s\nwant %s", c.add, c.remove, got, c.want)
		}
	}
}

// Adding a ninth element to a bucket grows a small table (HashMap.treeifyBin).
func TestCrowdedBucketGrows(t *testing.T) {
	s := newNameSet(nil, 16)
	// "Aa" and "BB" have the same hash, so all equally long concatenations of them collide.
	var same []string
	for i := range 16 {
		name := ""
		for bit := range 4 {
			name += []string{"Aa", "BB"}[i>>bit&1]
		}
		same = append(same, name)
	}
	for i, want := range []uint32{16, 16, 16, 16, 16, 16, 16, 16, 32, 64} {
		s.add(same[i], 0)
		if s.tableLen != want {
			t.Errorf("after %d: table of %d, want %d", i+1, s.tableLen, want)
		}
	}
	if !slices.Equal(s.list().names, same[:10]) {
		t.Errorf("order %v", s.list().names)
	}
}

// javaModel is a direct implementation of HashSet with separate buckets.
type javaModel struct {
	buckets [][]string
	size    int
}

func (m *javaModel) bucket(name string) *[]string {
	return &m.buckets[spread(javaHash(name))&uint32(len(m.buckets)-1)]
}

func (m *javaModel) grow() {
	all := m.list()
	m.buckets = make([][]string, 2*len(m.buckets))
	for _, name := range all {
		b := m.bucket(name)
		*b = append(*b, name)
	}
}

func (m *javaModel) add(name string) {
	b := m.bucket(name)
	*b = append(*b, name)
	if len(*b) > 8 && len(m.buckets) < 64 {
		m.grow()
	}
	m.size++
	if m.size > len(m.buckets)*3/4 {
		m.grow()
	}
}

func (m *javaModel) remove(name string) {
	b := m.bucket(name)
	i := slices.Index(*b, name)
	*b = slices.Delete(*b, i, i+1)
	m.size--
}

func (m *javaModel) list() []string { return slices.Concat(m.buckets...) }

func TestNameSetAgainstModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table := rapid.SampledFrom([]int{0, 1, 2, 8, 16}).Draw(t, "table")
		s := newNameSet(nil, uint32(table))
		m := &javaModel{buckets: make([][]string, max(1, table))}
		var all []string
		model := func() []string {
			if table > 0 {
				return m.list()
			}
			sorted := slices.Clone(all)
			slices.Sort(sorted)
			return sorted
		}
		name := rapid.OneOf(rapid.StringMatching(`[ab]{1,9}`), rapid.StringN(1, 4, -1), rapid.StringMatching(`(Aa|BB){4}`),
			rapid.Map(rapid.IntRange(0, 400), func(n int) string { return fmt.Sprintf("lock-%010d", n) }))
		t.Repeat(map[string]func(*rapid.T){
			"add": func(t *rapid.T) {
				for _, name := range rapid.SliceOfNDistinct(name, 1, 60, rapid.ID).Draw(t, "names") {
					if has := slices.Contains(all, name); s.contains(name) != has {
						t.Fatalf("has %q: %v", name, !has)
					} else if !has {
						s.add(name, int32(len(name)))
						if table > 0 {
							m.add(name)
						}
						all = append(all, name)
					}
				}
			},
			"remove": func(t *rapid.T) {
				if len(all) == 0 {
					t.Skip("nothing is left to remove: rapid draws another action")
				}
				i := rapid.IntRange(0, len(all)-1).Draw(t, "which")
				s.remove(all[i])
				if table > 0 {
					m.remove(all[i])
				}
				all = slices.Delete(all, i, i+1)
			},
			"copy": func(t *rapid.T) {
				old := s
				s = s.copy(new(ownerToken))
				old.add("\x00", 0)
				old.remove("\x00")
			},
			"": func(t *rapid.T) {
				if got, want := s.list().names, model(); !slices.Equal(got, want) || s.size != len(want) {
					t.Fatalf("list\n%q\nwant\n%q", got, want)
				}
				s.forEach(func(name string, ref int32) {
					if int(ref) != len(name) {
						t.Fatalf("%q has the reference %d", name, ref)
					}
				})
			},
		})
	})
}

// The order matches the model for a long queue with arrivals and departures.
func TestLargeNameSet(t *testing.T) {
	s, m := newNameSet(nil, childrenCapacity), &javaModel{buckets: make([][]string, childrenCapacity)}
	name := func(i int) string { return fmt.Sprintf("lock-%010d", i) }
	for i := range 5000 {
		s.add(name(i), 0)
		m.add(name(i))
		if i%3 == 2 {
			s.remove(name(i - 2))
			m.remove(name(i - 2))
		}
		if i%100 == 0 && !slices.Equal(s.list().names, m.list()) {
			t.Fatalf("after %d:\n%q\nwant\n%q", i, s.list().names, m.list())
		}
	}
	if s.tableLen != 8192 || s.size != 3334 {
		t.Errorf("table of %d with %d", s.tableLen, s.size)
	}
}

// A listing does not change until all of its readers have released it.
func TestListingStableUntilReleased(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		type heldListing struct {
			*Listing
			names []string // the slice that the reader sees
			want  []string
		}
		var held []heldListing
		s := newNameSet(nil, childrenCapacity)
		members := map[string]bool{}
		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			switch name := rapid.StringMatching(`[a-e]{1,2}`).Draw(t, "name"); {
			case rapid.Bool().Draw(t, "list"):
				l := s.list()
				if got, want := slices.Sorted(slices.Values(l.Names())), slices.Sorted(maps.Keys(members)); !slices.Equal(got, want) {
					t.Fatalf("listed %q, want %q", got, want)
				}
				held = append(held, heldListing{l, l.Names(), slices.Clone(l.Names())})
			case len(held) > 0 && rapid.Bool().Draw(t, "release"):
				i := rapid.IntRange(0, len(held)-1).Draw(t, "which")
				held[i].Release()
				held = slices.Delete(held, i, i+1)
			case rapid.IntRange(0, 9).Draw(t, "copy") == 0:
				s.add("original", 0) // must not appear in the copy
				s.list().Release()
				s.remove("original")
				old := s
				s = s.copy(new(ownerToken))
				old.add("original", 0)
				old.list().Release()
			case members[name]:
				s.remove(name)
				delete(members, name)
			default:
				s.add(name, 0)
				members[name] = true
			}
			for _, l := range held {
				if !slices.Equal(l.names, l.want) {
					t.Fatalf("an unreleased listing changed: got %q, want %q", l.names, l.want)
				}
			}
		}
	})
}

// A changing queue reuses one listing if every reader releases it.
func TestReleasedListingIsReused(t *testing.T) {
	s := newNameSet(nil, childrenCapacity)
	for i := range 1000 {
		s.add(fmt.Sprintf("lock-%010d", i), 0)
	}
	first := s.list()
	for i := range 100 {
		first.Release()
		s.remove(fmt.Sprintf("lock-%010d", i))
		if l := s.list(); l != first || len(l.Names()) != 999-i || slices.Contains(l.Names(), fmt.Sprintf("lock-%010d", i)) {
			t.Fatalf("after %d departures: %p with %d names, want %p", i+1, l, len(l.Names()), first)
		}
	}
}

// An unreleased listing does not change.
func TestUnreleasedListingIsImmutable(t *testing.T) {
	s := newNameSet(nil, childrenCapacity)
	s.add("a", 0)
	s.add("b", 1)
	before := s.list().names
	if after := s.list().names; &before[0] != &after[0] {
		t.Error("an unchanged set was listed into new memory")
	}
	s.remove("a")
	s.add("c", 2)
	if got := strings.Join(before, " "); got != "a b" {
		t.Errorf("the old list is %s", got)
	}
	if got := strings.Join(s.list().names, " "); got != "b c" {
		t.Errorf("the new list is %s", got)
	}
}
