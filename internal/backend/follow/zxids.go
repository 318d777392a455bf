package follow

import (
	"cmp"
	"slices"
)

// A zxidMap pairs simulated zxids with real ones. They differ, because the real server has a history and may have other users.
type zxidMap struct {
	realSetup        int64 // the real zxid once the run's znodes exist
	firstTransaction int64 // the run's first simulated zxid, or 0; earlier ones belong to the setup
	lastTransaction  int64 // the simulated zxid of the latest transaction
	pairs            []zxidPair
}

type zxidPair struct{ simulated, real int64 }

// begin records that a transaction of the run takes a simulated zxid.
func (m *zxidMap) begin(simulated int64) {
	m.firstTransaction = cmp.Or(m.firstTransaction, simulated)
	m.lastTransaction = simulated
}

// add records a pair, unless it has a later or equal one. The first pair for a write is therefore that of the write itself.
func (m *zxidMap) add(simulated, real int64) {
	if len(m.pairs) == 0 || simulated > m.pairs[len(m.pairs)-1].simulated {
		m.pairs = append(m.pairs, zxidPair{simulated, real})
	}
}

// real returns a real zxid at which the run's znodes were as they were at a simulated one. For a write, that is its own zxid.
func (m *zxidMap) real(simulated int64) int64 {
	after, _ := slices.BinarySearchFunc(m.pairs, simulated+1, func(p zxidPair, zxid int64) int { return cmp.Compare(p.simulated, zxid) })
	switch {
	case simulated == 0:
		return 0
	case after == 0:
		return m.realSetup
	}
	return m.pairs[after-1].real
}

// correspond reports whether two zxids in a znode's stat refer to the same write, or both to the setup.
func (m *zxidMap) correspond(simulated, real int64) bool {
	if simulated < m.firstTransaction {
		return real <= m.realSetup
	}
	return real == m.real(simulated)
}
