package realclock

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/realverdict"
)

func TestCompare(t *testing.T) {
	type standing = realverdict.EndState
	names := strings.Fields
	otherWinner := func(s *standing) {
		s.Acquired = names("a c")
		s.Holding = names("c")
		s.Waiting = names("b d")
	}
	for _, c := range []struct {
		name   string
		isRace bool
		change func(*standing)
		want   []realverdict.Aspect
	}{
		{"same", false, func(*standing) {}, nil},
		{"another winner of a race", true, otherWinner, nil},
		{"another winner in a queue", false, otherWinner, []realverdict.Aspect{"acquired", "holding", "waiting"}},
		{"one more acquisition", true, func(s *standing) { s.Acquired = names("a b b") }, []realverdict.Aspect{"acquired"}},
		{"another client expires", true, func(s *standing) { s.Expired = names("d") }, []realverdict.Aspect{"expired"}},
		{"failure", true, func(s *standing) { s.Failed = names("a") }, []realverdict.Aspect{"failed"}},
		{"overlap", true, func(s *standing) { s.MaxHolders = 2 }, []realverdict.Aspect{"max_holders"}},
		{"a writer beside a reader", true, func(s *standing) { s.Violated = true }, []realverdict.Aspect{"violated"}},
		{"lost update", true, func(s *standing) { s.Lost = 10 }, []realverdict.Aspect{"lost"}},
	} {
		simulated := standing{Acquired: names("a b"), MaxHolders: 1, Holding: names("b"), Waiting: names("c d"), Expired: names("a")}
		real := simulated
		c.change(&real)
		if got := compare(simulated, real, c.isRace).Differences; !slices.Equal(got, c.want) {
			t.Errorf("%s: got the differences %v, want %v", c.name, got, c.want)
		}
	}
}
