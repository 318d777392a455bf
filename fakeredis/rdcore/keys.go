package rdcore

import (
	"maps"
	"path"
	"slices"
	"strings"

	"lockstep/redis"
)

// del is DEL key …
func (c *Core) del(args []string) redis.Reply {
	deleted := []string{"DEL"}
	for _, key := range args {
		if c.find(key) != nil {
			c.drop(key, false)
			deleted = append(deleted, key)
		}
	}
	if len(deleted) > 1 {
		c.effect(deleted...)
	}
	return redis.Number(int64(len(deleted) - 1))
}

// exists is EXISTS key … A key that is named twice counts twice.
func (c *Core) exists(args []string) redis.Reply {
	n := int64(0)
	for _, key := range args {
		if c.find(key) != nil {
			n++
		}
	}
	return redis.Number(n)
}

// typeOf is TYPE key.
func (c *Core) typeOf(args []string) redis.Reply {
	r := redis.Reply{Kind: redis.Status, Text: "none"}
	if v := c.find(args[0]); v != nil {
		r.Text = v.kind.String()
	}
	return r
}

// matchKeys is KEYS pattern. Redis promises no order; here it is alphabetical.
func (c *Core) matchKeys(args []string) redis.Reply {
	pattern := bytewise(args[0])
	if _, err := path.Match(pattern, ""); err != nil {
		return unsupported("KEYS "+args[0], "*, ?, [a-z]")
	}
	var names []redis.Reply
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		if ok, _ := path.Match(pattern, bytewise(key)); ok && !c.keys[key].over(c.now) {
			names = append(names, redis.Text(key))
		}
	}
	return array(names...)
}

// bytewise adapts a string to path.Match, which unlike Redis matches runes and treats a slash specially.
func bytewise(s string) string {
	var b strings.Builder
	for _, c := range []byte(s) {
		b.WriteRune(rune(c))
	}
	return strings.ReplaceAll(b.String(), "/", "\u2215")
}
