package store

import (
	"regexp"
	"slices"
	"strconv"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A retry loop can make ZooKeeper's sequence numbers, versions and zxids grow forever. If a recipe only compares them
// with each other, the model can add a large offset to them. This makes them recognizable wherever they end up, so that
// the search can compare states by the order of these numbers instead of their values.

// CounterKind is a kind of number that ZooKeeper only increments.
type CounterKind uint8

const (
	Sequence CounterKind = iota
	Version
	Zxid
	NumCounterKinds
)

// CounterSet specifies some kinds of counters.
type CounterSet [NumCounterKinds]bool

// offsets holds the offset of each kind of counter, and counterPattern matches a counter with its offset.
var (
	offsets        = [NumCounterKinds]int32{731_900_000, 732_900_000, 733_900_000}
	counterPattern = regexp.MustCompile(`73[123]9[0-9]{5}`)
)

// Counter is the value of a counter, including its offset. The values of one kind are contiguous in sorted order.
type Counter int32

// Kind returns the kind of the counter.
func (c Counter) Kind() CounterKind { return CounterKind((int32(c) - offsets[0]) / 1_000_000) }

// ExtractCounters returns text with each counter replaced by a placeholder for its kind, and the counters in order of
// appearance.
func ExtractCounters(text string) (template string, counters []Counter) {
	template = counterPattern.ReplaceAllStringFunc(text, func(digits string) string {
		n, _ := strconv.Atoi(digits)
		counters = append(counters, Counter(n))
		return "\x02" + digits[2:3]
	})
	return template, counters
}

// znodeCounters holds a znode's next sequence number and its version. The zxid belongs to the server, so it stays 0.
type znodeCounters struct {
	path   string
	values [NumCounterKinds]int32
}

func nextSequence(stat zk.Stat) int32 { return (stat.Cversion + stat.NumChildren) / 2 }

func (s *zkServer) counters() []znodeCounters {
	if s.cachedCounters == nil {
		for z := range s.core.Znodes() {
			values := [NumCounterKinds]int32{Sequence: nextSequence(z.Stat), Version: z.Stat.Version + offsets[Version]}
			s.cachedCounters = append(s.cachedCounters, znodeCounters{z.Path, values})
		}
	}
	return s.cachedCounters
}

// Growth returns roughly how many times the most active of the given counters has been incremented in a ZooKeeper
// state without offsets.
func (m *Model) Growth(s *State, kinds CounterSet) (growth int) {
	const writesPerAttempt = 3
	now, start := s.server.(*zkServer), m.States[0].server.(*zkServer)
	for _, kind := range []CounterKind{Sequence, Version} {
		highest := func(s *zkServer) (n int32) {
			for _, c := range s.counters() {
				n = max(n, c.values[kind])
			}
			return n
		}
		growth = max(growth, keepIf(kinds[kind], int(highest(now)-highest(start))))
	}
	return max(growth, keepIf(kinds[Zxid], int(now.core.Zxid()-start.core.Zxid())/writesPerAttempt))
}

// Incremented returns the old values of the sequence numbers and versions that have offsets and differ in a later
// state. A sequence number that is used for the first time counts as having been less than all others.
func (s *State) Incremented(later *State) (old []Counter) {
	from := s.server.(*zkServer)
	for _, c := range later.server.(*zkServer).counters() {
		i := slices.IndexFunc(from.counters(), func(b znodeCounters) bool { return b.path == c.path })
		for kind, value := range c.values {
			before := offsets[kind]
			if i >= 0 && from.counters()[i].values[kind] <= value {
				before = max(before, from.counters()[i].values[kind])
			}
			if from.visible.Offset[kind] && value > before {
				old = append(old, Counter(before))
			}
		}
	}
	return old
}

// removeOffset prepares the core for a request. It returns the request without the offset of its version, and moves the
// sequence numbers of a directory to their offset when they are first needed.
func (s *zkServer) removeOffset(r zk.Request) zk.Request {
	actual := func(version int32) int32 {
		if s.visible.Offset[Version] && version >= offsets[Version] {
			return version - offsets[Version]
		}
		return version
	}
	switch r := r.(type) {
	case *zk.CreateRequest:
		if s.visible.Offset[Sequence] && r.Mode.IsSequential() {
			s.offsetSequence(zk.Parent(r.Path))
		}
	case *zk.SetDataRequest:
		return &zk.SetDataRequest{Path: r.Path, Data: r.Data, Version: actual(r.Version)}
	case *zk.DeleteRequest:
		return &zk.DeleteRequest{Path: r.Path, Version: actual(r.Version)}
	case *zk.CheckRequest:
		return &zk.CheckRequest{Path: r.Path, Version: actual(r.Version)}
	case *wire.MultiRequest:
		multi := &wire.MultiRequest{}
		for _, op := range r.Ops {
			multi.Ops = append(multi.Ops, s.removeOffset(op))
		}
		return multi
	}
	return r
}

func (s *zkServer) offsetSequence(dir string) {
	for z := range s.core.Znodes() {
		if next := nextSequence(z.Stat); z.Path == dir && next < offsets[Sequence] {
			s.core.SetNextSequence(dir, offsets[Sequence]+next)
			return
		}
	}
}

func (s *zkServer) addOffsets(stat zk.Stat) zk.Stat {
	stat.Version += keepIf(s.visible.Offset[Version], offsets[Version])
	stat.Czxid = s.offsetZxid(stat.Czxid)
	stat.Mzxid = s.offsetZxid(stat.Mzxid)
	stat.Pzxid = s.offsetZxid(stat.Pzxid)
	return stat
}

func (s *zkServer) offsetZxid(zxid int64) int64 {
	return zxid + keepIf(s.visible.Offset[Zxid], int64(offsets[Zxid]))
}

// sequenceState returns the number of a znode's next sequential child. With offsets, that number matters only once the
// znode has had such a child.
func (s *zkServer) sequenceState(stat zk.Stat) int32 {
	if next := nextSequence(stat); !s.visible.Offset[Sequence] || next >= offsets[Sequence] {
		return next
	}
	return 0
}

// InitialVersion is the version of a new znode if versions have an offset.
func InitialVersion() Counter { return Counter(offsets[Version]) }
