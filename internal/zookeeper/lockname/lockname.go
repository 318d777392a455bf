// Package lockname recognizes locks by the naming conventions of ZooKeeper client libraries. ZooKeeper itself does not
// distinguish a lock from other data.
//
// Names are matched by whole words: "thread-lock-" is not a read lock, and "block-" is not a lock.
package lockname

import (
	"regexp"
	"slices"
	"strings"
)

var (
	wordPattern = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+`)
	guidPattern = regexp.MustCompile(`[0-9a-f]{8}-?(?:[0-9a-f]{4}-?){3}[0-9a-f]{12}`)

	lockWords     = []string{"lock", "locks", "mutex", "rlock", "wlock", "readlock", "writelock"}
	sharedWords   = []string{"read", "rlock", "readlock", "shared"}
	writeWords    = []string{"write", "writ", "wlock", "writelock", "exclusive"}
	qualifiers    = []string{"shared", "exclusive"} // words that indicate a mode only in a name that also has a lock word
	electionWords = []string{"leader", "latch", "election", "elector"}
	roleNames     = []string{"leader", "master", "primary", "controller", "owner"}
)

func splitWords(name string) []string {
	all := wordPattern.FindAllString(guidPattern.ReplaceAllString(name, "-"), -1)
	for i := range all {
		all[i] = strings.ToLower(all[i])
	}
	return all
}

func containsAny(words, wanted []string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return slices.Contains(wanted, w) })
}

func endsWithAny(words, wanted []string) bool {
	return containsAny(words[max(len(words)-1, 0):], wanted)
}

// Classify reports whether a sequential znode is named like an entry in a lock queue, and whether that entry is
// shared (a read lock or a semaphore lease).
func Classify(name string) (known, shared bool) {
	prefix, _, _ := SplitSequence(name)
	w := splitWords(name)
	if !containsAny(w, lockWords) {
		w = slices.DeleteFunc(w, func(word string) bool { return slices.Contains(qualifiers, word) })
	}
	switch {
	case containsAny(w, writeWords), sessionPrefix.MatchString(prefix):
		return true, false
	case containsAny(w, sharedWords), endsWithAny(w, []string{"lease"}):
		return true, true
	}
	return containsAny(w, lockWords) || containsAny(w, electionWords), false
}

// NamesMode reports whether an entry's name says that it is a reader or a writer.
func NamesMode(name string) bool {
	w := splitWords(name)
	return containsAny(w, sharedWords) || containsAny(w, writeWords)
}

// IsLockPath reports whether a path is named like a lock or a leader znode, or lies in a directory of locks.
func IsLockPath(path string) bool {
	parts := strings.Split(path, "/")
	name := parts[len(parts)-1]
	if w := splitWords(name); slices.Contains(roleNames, strings.ToLower(name)) || len(w) > 0 && w[0] == "lock" {
		return true
	}
	return slices.ContainsFunc(parts, func(part string) bool {
		w := splitWords(part)
		return endsWithAny(w, lockWords) || endsWithAny(w, electionWords)
	})
}

// Purpose is what the names in a znode's path say that it is for. Locking takes precedence over Election.
type Purpose int

const (
	UnknownPurpose Purpose = iota
	Election               // waiting indefinitely is normal
	Locking
)

// PurposeOf returns the purpose of a lock's entry, or of a lock in a single znode.
func PurposeOf(path string) Purpose {
	slash := strings.LastIndexByte(path, '/')
	dir, entry := splitWords(path[:slash+1]), Parse(path[slash+1:])
	all := splitWords(path)
	// kazoo's Election and Curator's LeaderSelector are built on locks, so their entries are named like those of a lock.
	mayElect := entry.Library == Kazoo && entry.Mode == Exclusive || entry.Library == Curator && entry.Scheme == MutexScheme
	isRole := func(name string) bool { return endsWithAny(splitWords(strings.TrimSuffix(name, "s")), roleNames) }
	elects := func(word string) bool { return slices.Contains(electionWords, strings.TrimSuffix(word, "s")) }
	switch {
	case mayElect && slices.ContainsFunc(dir, elects) && !containsAny(dir, lockWords):
		return Election
	case containsAny(all, lockWords), entry.Scheme == ReadWriteScheme, entry.Scheme == LeaseScheme:
		return Locking
	case slices.ContainsFunc(all, elects), slices.ContainsFunc(strings.Split(path, "/"), isRole):
		return Election
	}
	return UnknownPurpose
}

// GUID returns the random ID that Curator, kazoo and go-zookeeper put in a znode's name, or "".
func GUID(name string) string { return guidPattern.FindString(name) }

// sequenceDigits is the length of the number that a server appends to the name of a sequential znode.
const sequenceDigits = 10

// SequenceNumber returns the ten digits at the end of a znode's name or path, or "" if there are none. Unlike
// [SplitSequence], it does not recognize the sign that follows an overflow.
func SequenceNumber(name string) string {
	if len(name) < sequenceDigits {
		return ""
	}
	n := name[len(name)-sequenceDigits:]
	if strings.Trim(n, "0123456789") != "" {
		return ""
	}
	return n
}

// IsSequential reports whether a znode's name or path ends in a [SequenceNumber].
func IsSequential(name string) bool { return SequenceNumber(name) != "" }
