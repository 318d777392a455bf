package main

import (
	"slices"
	"strings"
)

func init() {
	withHolds = func(c client, l *lock) client {
		switch {
		case variant == "keeps-holding":
			c.holds = func() bool { return true }
		case variant == "denies":
			c.holds = func() bool { return false }
		case has("asks-server"):
			c.holds = func() bool {
				names, err := l.children()
				return err == nil && len(names) > 0 && slices.MinFunc(names, func(a, b string) int { return strings.Compare(a[9:], b[9:]) }) == l.mine
			}
		}
		return c
	}
}
