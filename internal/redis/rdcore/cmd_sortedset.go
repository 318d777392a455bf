package rdcore

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/redis"
)

func parseScore(s string) (float64, bool) {
	f, err := strconv.ParseFloat(s, 64)
	return f, err == nil && !math.IsNaN(f) && !strings.Contains(s, "_")
}

func formatScore(f float64) string {
	return strings.ToLower(strings.TrimPrefix(strconv.FormatFloat(f, 'g', 17, 64), "+"))
}

// insertSorted inserts m in order of score and then name, replacing any member with the same name.
func (v *value) insertSorted(m member) {
	if i := v.index(m.name); i >= 0 {
		v.members = slices.Delete(v.members, i, i+1)
	}
	if m.score == 0 {
		m.score = 0 // Redis does not store a negative zero
	}
	at, _ := slices.BinarySearchFunc(v.members, m, func(a, b member) int {
		return cmp.Or(cmp.Compare(a.score, b.score), strings.Compare(a.name, b.name))
	})
	v.members = slices.Insert(v.members, at, m)
}

type zaddOptions struct{ nx, xx, gt, lt, ch, incr bool }

func parseZAdd(args []string) (o zaddOptions, members []member, err redis.Error) {
	flags := map[string]*bool{"NX": &o.nx, "XX": &o.xx, "GT": &o.gt, "LT": &o.lt, "CH": &o.ch, "INCR": &o.incr}
	for ; len(args) > 0 && flags[strings.ToUpper(args[0])] != nil; args = args[1:] {
		*flags[strings.ToUpper(args[0])] = true
	}
	switch {
	case len(args) == 0 || len(args)%2 != 0:
		return o, nil, errSyntax
	case o.nx && o.xx:
		return o, nil, "ERR XX and NX options at the same time are not compatible"
	case o.nx && (o.gt || o.lt) || o.gt && o.lt:
		return o, nil, "ERR GT, LT, and/or NX options at the same time are not compatible"
	case o.incr && len(args) > 2:
		return o, nil, "ERR INCR option supports a single increment-element pair"
	}
	for pair := range slices.Chunk(args, 2) {
		score, ok := parseScore(pair[0])
		if !ok {
			return o, nil, "ERR value is not a valid float"
		}
		members = append(members, member{pair[1], score})
	}
	return o, members, ""
}

// zadd implements "ZADD key [NX | XX] [GT | LT] [CH] [INCR] score member [score member ...]".
func (c *Core) zadd(args []string) redis.Reply {
	o, members, err := parseZAdd(args[1:])
	if err != "" {
		return redis.Fail(err)
	}
	return c.withValue(SortedSetKind, args[0], func(v *value) redis.Reply {
		var added, updated int
		var newScore redis.Reply
		for _, m := range members {
			i := v.index(m.name)
			if i >= 0 && o.incr {
				m.score += v.members[i].score
			}
			switch {
			case i < 0 && o.xx, i >= 0 && o.nx:
				continue
			case i < 0:
				added++
			case math.IsNaN(m.score):
				return redis.Fail("ERR resulting score is not a number (NaN)")
			case o.gt && m.score <= v.members[i].score, o.lt && m.score >= v.members[i].score:
				continue
			case m.score != v.members[i].score:
				updated++
			}
			v.insertSorted(m)
			newScore = redis.Text(formatScore(m.score))
		}
		if added+updated > 0 {
			c.commit(v, "ZADD", args...)
		}
		switch {
		case o.incr:
			return newScore
		case o.ch:
			return intReply(added + updated)
		}
		return intReply(added)
	})
}

// zincrBy implements "ZINCRBY key increment member".
func (c *Core) zincrBy(args []string) redis.Reply {
	return c.zadd([]string{args[0], "INCR", args[1], args[2]})
}

// zscore implements "ZSCORE key member".
func (c *Core) zscore(args []string) redis.Reply {
	return c.withValue(SortedSetKind, args[0], func(v *value) redis.Reply {
		if i := v.index(args[1]); i >= 0 {
			return redis.Text(formatScore(v.members[i].score))
		}
		return redis.Reply{}
	})
}

// zrank implements "ZRANK key member".
func (c *Core) zrank(args []string) redis.Reply { return c.position(SortedSetKind, args) }

// zpop returns the handler for "ZPOPMIN key [count]" if s is left, or for ZPOPMAX if s is right.
func zpop(s side, name string) handler {
	return func(c *Core, args []string) redis.Reply {
		if len(args) > 2 {
			return redis.Fail(errSyntax)
		}
		n, ok := optionalCount(args[1:])
		if !ok {
			return redis.Fail(errNotPositive)
		}
		return c.withValue(SortedSetKind, args[0], func(v *value) redis.Reply {
			popped := s.take(v, n)
			if len(popped) > 0 {
				c.commit(v, name, args...)
			}
			return membersReply(popped, true)
		})
	}
}
