// Package i18n holds the text that Lockstep displays.
//
// Messages are embedded from messages/LANGUAGE/AREA.txt. English (en) is the only language so far.
// A file looks like this:
//
//	# A comment.
//	acquired = {who} holds the lock.
//	waiting = {n} clients are waiting.
//	waiting[one] = One client is waiting.
//	expired = The key expires.
//	expired@database = The row's lease expires.
//	long = An indented line continues the message,
//	    and is joined to it with a space.
//	exact = "A Go string literal keeps outer spaces and\nline breaks. "
//
// The suffix [one] marks the singular form, and @SERVICE a variant that replaces the whole message
// for that service. They combine as key[one]@SERVICE. A placeholder is a lower-case name in braces;
// any other brace is ordinary text.
//
// A package declares its area once and formats messages at display time:
//
//	var msg = i18n.Area("player")
//
//	msg.T("acquired", "who", name)
//	msg.N("waiting", len(waiters))
//	msg.For("database").T("expired")
//
// Write whole sentences, and never base a decision on the text of a message.
//
// This package's tests check every call with a literal key against the files. To cover computed
// keys too, a missing message or placeholder value panics in any test binary. In the program, the
// key or placeholder is displayed instead.
package i18n

import (
	"embed"
	"maps"
	"strings"
	"sync"
)

//go:embed messages
var files embed.FS

// Catalog is the set of messages of one area. It is safe for concurrent use.
type Catalog struct {
	load     func() Messages
	variants sync.Map // service name → Messages
}

// Area returns the catalog of messages/en/NAME.txt. The file is parsed on first use.
func Area(name string) *Catalog {
	return &Catalog{load: sync.OnceValue(func() Messages {
		path := "messages/en/" + name + ".txt"
		data, err := files.ReadFile(path)
		if err != nil {
			panic(err) // the files are embedded, so this is a programming error
		}
		m, err := Parse(path, string(data))
		if err != nil {
			panic(err)
		}
		return m
	})}
}

// All returns every message by key. The map is shared between callers.
func (c *Catalog) All() Messages { return c.load() }

// T formats a message; see [Messages.T].
func (c *Catalog) T(key string, args ...any) string { return c.load().T(key, args...) }

// N formats a message that depends on a count; see [Messages.N].
func (c *Catalog) N(key string, n int, args ...any) string { return c.load().N(key, n, args...) }

// Has reports whether the message exists.
func (c *Catalog) Has(key string) bool { return c.load().Has(key) }

// For returns the messages with a service's variants in place of the defaults.
// The map is shared between callers.
func (c *Catalog) For(service string) Messages {
	m, ok := c.variants.Load(service)
	if !ok {
		m, _ = c.variants.LoadOrStore(service, c.load().For(service))
	}
	return m.(Messages)
}

// For returns a copy of m with a service's variants in place of the defaults.
func (m Messages) For(service string) Messages {
	merged, suffix := maps.Clone(m), "@"+service
	for key, text := range m {
		if base, ok := strings.CutSuffix(key, suffix); ok {
			merged[base] = text
		}
	}
	return merged
}
