package lockname

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Library identifies the code that created a queue entry.
type Library int

const (
	Other Library = iota
	Curator
	Kazoo
	GoZooKeeper
)

// Mode specifies whether a queue entry needs the lock exclusively or can share it.
type Mode int

const (
	UnknownMode Mode = iota
	Exclusive
	Shared
)

// Entry is the parsed name of a child of a lock's directory.
type Entry struct {
	Prefix  string // the name without Number
	Number  string // the sequence number as written, including any sign; "" if there is none
	Seq     int64  // the value of Number
	Library Library
	Mode    Mode
	// Scheme names the entry's naming convention, or is "" if none is recognized. A client may ignore entries that
	// follow other conventions.
	Scheme string
}

// The naming conventions of the client libraries, as values of Entry.Scheme. Curator's mutex and go-zookeeper both use
// MutexScheme.
const (
	MutexScheme     = "lock-"
	KazooScheme     = "__lock__"
	ReadWriteScheme = "__READ__/__WRIT__"
	LatchScheme     = "latch-"
	LeaseScheme     = "lease-"
	SessionScheme   = "x-SESSION-" // ZooKeeper's own WriteLock
)

var (
	// markers lists the texts that client libraries put before the sequence number, and the scheme that each indicates.
	markers = []struct{ suffix, scheme string }{
		{"lock-", MutexScheme}, {"__lock__", KazooScheme}, {"__rlock__", KazooScheme}, {"__READ__", ReadWriteScheme},
		{"__WRIT__", ReadWriteScheme}, {"latch-", LatchScheme}, {"lease-", LeaseScheme},
	}
	// sessionPrefix matches the prefix of ZooKeeper's own WriteLock, which contains the session ID.
	sessionPrefix = regexp.MustCompile(`^x--?[0-9]+-$`)
	// knownWords lists the words that Parse understands in an entry's prefix. Any other word makes the mode unknown.
	knownWords = slices.Concat(lockWords, sharedWords, writeWords, electionWords, []string{"lease", "guid", "n", "node", "seq"})
)

// Parse parses the name of a znode.
func Parse(name string) Entry {
	var e Entry
	e.Prefix, e.Number, e.Seq = SplitSequence(name)
	for _, m := range markers {
		if strings.HasSuffix(e.Prefix, m.suffix) {
			e.Scheme = m.scheme
		}
	}
	switch id := GUID(name); {
	case id == "" || e.Scheme == "" || e.Number == "":
	case e.Scheme == KazooScheme:
		e.Library = Kazoo
	case !strings.HasPrefix(name, "_c_"):
	case len(id) == 32 && e.Scheme == MutexScheme:
		e.Library = GoZooKeeper
	default:
		e.Library = Curator
	}
	words := splitWords(strings.TrimPrefix(e.Prefix, "_c_"))
	switch _, shared := Classify(name); {
	case sessionPrefix.MatchString(e.Prefix):
		e.Mode, e.Scheme = Exclusive, SessionScheme
	case slices.ContainsFunc(words, func(w string) bool { return !slices.Contains(knownWords, w) }):
	case shared:
		e.Mode = Shared
	default:
		e.Mode = Exclusive
	}
	switch {
	case e.Scheme != "" || e.Mode == UnknownMode:
	case containsAny(words, sharedWords), containsAny(words, writeWords):
		e.Scheme = "read/write"
	default:
		e.Scheme = strings.Join(words, "-")
	}
	return e
}

// SplitSequence splits a name or path before its sequence number. If there is none, number is empty.
//
// The server formats a signed 32-bit counter with %010d, so a negative number has nine or ten digits. A hyphen before
// the digits usually belongs to the prefix. It is a sign only if it forms such a negative number, and it starts the
// name, follows another separator or precedes 2147483648.
func SplitSequence(name string) (prefix, number string, seq int64) {
	rest := strings.TrimRight(name, "0123456789")
	digits := name[len(rest):]
	hasNegativeWidth := len(digits) == 9 || len(digits) == 10 && digits[0] != '0'
	if before, ok := strings.CutSuffix(rest, "-"); ok && hasNegativeWidth {
		n, err := strconv.ParseInt("-"+digits, 10, 32)
		isSign := n == math.MinInt32 || before == "" || strings.ContainsAny(before[len(before)-1:], "-_/")
		if err == nil && n < 0 && isSign {
			return before, "-" + digits, n
		}
	}
	if len(digits) < 10 {
		return name, "", 0
	}
	prefix, number = name[:len(name)-10], name[len(name)-10:]
	seq, _ = strconv.ParseInt(number, 10, 64)
	return prefix, number, seq
}

// Overflowed reports whether the parent's counter had reached its limit when the entry was created. From then on,
// a server repeats the largest number or assigns negative ones.
func (e Entry) Overflowed() bool { return e.Seq < 0 || e.Seq == math.MaxInt32 }

// QueuesBehind reports whether the client that created e treats the znode named sibling as a predecessor. The sibling
// need not be a lock entry. For an unknown library, it assumes that a predecessor has a lower sequence number and is
// named like a lock entry.
func (e Entry) QueuesBehind(sibling string) bool {
	other := Parse(sibling)
	earlier := other.Number != "" && other.Seq < e.Seq
	switch e.Library {
	case Curator: // Curator compares all children by the text after the marker, if there is one
		if e.Scheme == ReadWriteScheme {
			return (e.Mode == Exclusive || strings.Contains(sibling, "__WRIT__")) && textAfterLast(textAfterLast(sibling, "__READ__"), "__WRIT__") < e.Number
		}
		return textAfterLast(sibling, e.Scheme) < e.Number
	case GoZooKeeper: // go-zookeeper parses a sequence number from every child
		text := textAfterLast(sibling, MutexScheme)
		if text == sibling {
			text = textAfterLast(sibling, "__")
		}
		n, err := strconv.ParseInt(text, 10, 64)
		return err == nil && n < e.Seq
	case Kazoo: // kazoo ignores children that lack its markers
		return earlier && other.Scheme == KazooScheme && (e.Mode == Exclusive || other.Mode == Exclusive)
	}
	known, _ := Classify(sibling)
	return earlier && known
}

// textAfterLast returns the text after the last marker in name, or all of name if it has no marker.
func textAfterLast(name, marker string) string {
	if _, after, ok := strings.CutLast(name, marker); ok {
		return after
	}
	return name
}
