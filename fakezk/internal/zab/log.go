package zab

import (
	"cmp"
	"slices"
)

// An Entry is a transaction in the log.
type Entry struct {
	Zxid Zxid
	Txn  any
}

// A Log is a server's history of proposals, in increasing zxid order. Old entries are compacted and survive only in the
// host's state, so the log begins after a base zxid.
//
// Entries are never overwritten in place, because the slices that [Log.After] returns share them.
type Log struct {
	base    Zxid // zxid that precedes the first entry
	entries []Entry
}

// Last returns the zxid of the last entry, or the base if the log is empty.
func (l *Log) Last() Zxid {
	if n := len(l.entries); n > 0 {
		return l.entries[n-1].Zxid
	}
	return l.base
}

// Base returns the zxid after which the log begins.
func (l *Log) Base() Zxid { return l.base }

// After returns the entries that follow z, and reports whether z is in the log or is its base. The caller must not
// modify the entries.
func (l *Log) After(z Zxid) ([]Entry, bool) {
	if z == l.base {
		return l.entries, true
	}
	i, found := l.index(z)
	if !found {
		return nil, false
	}
	return l.entries[i+1:], true
}

func (l *Log) index(z Zxid) (int, bool) {
	if n := len(l.entries); n > 0 && l.entries[n-1].Zxid == z { // fast path for the common case
		return n - 1, true
	}
	return slices.BinarySearchFunc(l.entries, z, func(e Entry, z Zxid) int { return cmp.Compare(e.Zxid, z) })
}

func (l *Log) append(e Entry) { l.entries = append(l.entries, e) }

// truncate removes the entries after z, and reports whether z was found. It also clips the capacity, so that later
// appends cannot overwrite entries that a caller still holds.
func (l *Log) truncate(z Zxid) bool {
	rest, ok := l.After(z)
	if ok {
		n := len(l.entries) - len(rest)
		l.entries = l.entries[:n:n]
	}
	return ok
}

// compact limits the size of the log. Once it holds at least 2*keep delivered entries, compact discards all but the
// last keep of them.
func (l *Log) compact(delivered Zxid, keep int) {
	rest, ok := l.After(delivered)
	if !ok {
		return
	}
	if old := len(l.entries) - len(rest); old >= 2*keep {
		l.base = l.entries[old-keep-1].Zxid
		l.entries = l.entries[old-keep:]
	}
}
