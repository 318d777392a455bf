package check

import (
	"hash/maphash"

	"lockstep/internal/check/store"
)

// This file holds the values that the rows of a graph refer to.

type packedClient struct {
	clientState
	history clientHistory
}

type packedShared struct {
	sharedHistory
	server     *store.State
	faultsLeft [NumFaults]uint8
}

// An interner numbers distinct values. Its caller supplies the hashes, because a map would hash every field of these
// large values, although a few tell nearly all of them apart.
type interner[T comparable] struct {
	values []T
	latest map[uint64]uint32 // for each hash, the ID of the latest value with it, plus one
	before []uint32          // for each value, the ID of the previous one with the same hash, plus one
}

// id returns the ID of a value, interning the value if it is new. Equal values must have equal hashes.
func (in *interner[T]) id(v *T, hash uint64) uint32 {
	latest := in.latest[hash]
	for n := latest; n > 0; n = in.before[n-1] {
		if in.values[n-1] == *v {
			return n - 1
		}
	}
	in.values = append(in.values, *v)
	in.before = append(in.before, latest)
	in.latest[hash] = uint32(len(in.values))
	return uint32(len(in.values) - 1)
}

// clientID returns the ID of client i's part of w. Most moves leave that part unchanged, so it first tries guess.
func (g *graph) clientID(w *world, i int, guess uint32) uint32 {
	c, history := &w.clients[i], &w.history[i]
	if int(guess) < len(g.clients.values) {
		if known := &g.clients.values[guess]; known.clientState == *c && known.history == *history {
			return guess
		}
	}
	return g.clients.id(&packedClient{*c, *history}, hashClient(c, history))
}

// sharedID is like clientID for the rest of w.
func (g *graph) sharedID(w *world, guess uint32) uint32 {
	shared := packedShared{w.sharedHistory, w.server, w.faultsLeft}
	if int(guess) < len(g.shared.values) && g.shared.values[guess] == shared {
		return guess
	}
	return g.shared.id(&shared, maphash.Comparable(hashSeed, shared))
}

// hashSeed affects only which values an interner compares, and never their IDs.
var hashSeed = maphash.MakeSeed()

// hashClient covers each field that can have many values, so that few clients share a hash.
func hashClient(c *clientState, history *clientHistory) uint64 {
	h := maphash.Comparable(hashSeed, c.State)
	h = mixHash(h, uint64(history.requests)<<32|uint64(history.ahead)<<16|uint64(c.formerSessions))
	h = mixHash(h, uint64(c.leaseAge))
	h = mixHash(h, c.countedHolders)
	h = mixHash(h, uint64(c.pendingWrite.Token))
	for _, text := range [...]string{
		string(history.writtenRecords), string(history.lostRecords), history.deletedZnode, string(history.tries), string(c.timeUsed),
	} {
		if text != "" {
			h = mixHash(h, maphash.String(hashSeed, text))
		}
	}
	return h
}

// mixHash adds a number to a hash.
func mixHash(h, n uint64) uint64 {
	h = (h ^ n) * 0x9e3779b97f4a7c15
	return h ^ h>>29
}
