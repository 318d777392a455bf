package rdcore

import (
	"maps"
	"path"
	"slices"
	"strings"

	"lockstep/internal/redis"
)

// del implements "DEL key [key ...]" and its synonym UNLINK.
func (c *Core) del(args []string) redis.Reply {
	deleted := []string{"DEL"}
	for _, key := range args {
		if c.find(key) != nil {
			c.deleteKey(key, false)
			deleted = append(deleted, key)
		}
	}
	if len(deleted) > 1 {
		c.propagate(deleted...)
	}
	return redis.Number(int64(len(deleted) - 1))
}

// exists implements "EXISTS key [key ...]". A key that is named twice counts twice.
func (c *Core) exists(args []string) redis.Reply {
	n := int64(0)
	for _, key := range args {
		if c.find(key) != nil {
			n++
		}
	}
	return redis.Number(n)
}

// typeOf implements "TYPE key".
func (c *Core) typeOf(args []string) redis.Reply {
	r := redis.Reply{Kind: redis.Status, Text: "none"}
	if v := c.find(args[0]); v != nil {
		r.Text = v.kind.String()
	}
	return r
}

// matchKeys implements "KEYS pattern". It sorts the keys, although Redis guarantees no order.
func (c *Core) matchKeys(args []string) redis.Reply {
	pattern := escapeForMatch(args[0])
	if _, err := path.Match(pattern, ""); err != nil {
		return unsupportedReply("KEYS "+args[0], "*, ?, [a-z]")
	}
	var names []redis.Reply
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		if ok, _ := path.Match(pattern, escapeForMatch(key)); ok && !c.keys[key].expired(c.now) {
			names = append(names, redis.Text(key))
		}
	}
	return arrayReply(names...)
}

// escapeForMatch converts a key or pattern so that path.Match compares it byte by byte and treats a slash as an
// ordinary character, as Redis does.
func escapeForMatch(s string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		b.WriteRune(rune(c))
	}
	return strings.ReplaceAll(b.String(), "/", "\u2215")
}
