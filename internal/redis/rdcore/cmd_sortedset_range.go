package rdcore

import (
	"slices"
	"strings"

	"lockstep/internal/redis"
)

// parseScoreRange parses a range of scores. A bound that starts with "(" is exclusive.
func parseScoreRange(first, last string) (selector, redis.Error) {
	first, lowOpen := strings.CutPrefix(first, "(")
	last, highOpen := strings.CutPrefix(last, "(")
	low, ok1 := parseScore(first)
	high, ok2 := parseScore(last)
	if !ok1 && first != "" || !ok2 && last != "" { // Redis reads an empty bound as 0
		return nil, "ERR min or max is not a float"
	}
	return func(members []member) (from, to int) {
		for _, m := range members {
			if m.score < low || lowOpen && m.score == low {
				from++
			}
			if m.score < high || !highOpen && m.score == high {
				to++
			}
		}
		return from, max(from, to)
	}, ""
}

// zcount implements "ZCOUNT key min max".
func (c *Core) zcount(args []string) redis.Reply {
	return c.withRange(SortedSetKind, parseScoreRange, args, func(_ *value, from, to int) redis.Reply { return intReply(to - from) })
}

// removeRange returns the handler for ZREMRANGEBYSCORE or ZREMRANGEBYRANK.
func removeRange(parse rangeParser, name string) handler {
	return func(c *Core, args []string) redis.Reply {
		return c.withRange(SortedSetKind, parse, args, func(v *value, from, to int) redis.Reply {
			if from < to {
				v.members = slices.Delete(v.members, from, to)
				c.commit(v, name, args...)
			}
			return intReply(to - from)
		})
	}
}

// A rangeQuery holds the options of a ZRANGE command. ZRANGEBYSCORE uses the same code with byScore preset, and
// ZREVRANGE with reverse preset.
type rangeQuery struct {
	byScore, reverse, withScores bool
	offset, limit                int64
}

func (q *rangeQuery) parse(options []string) redis.Reply {
	general := !q.byScore && !q.reverse
	q.limit = -1
	for ; len(options) > 0; options = options[1:] {
		switch option := strings.ToUpper(options[0]); {
		case option == "WITHSCORES":
			q.withScores = true
		case option == "LIMIT" && len(options) > 2:
			offset, ok1 := parseInt(options[1])
			limit, ok2 := parseInt(options[2])
			if !ok1 || !ok2 {
				return redis.Fail(errNotInteger)
			}
			q.offset, q.limit, options = offset, limit, options[2:]
		case general && option == "REV" && !q.reverse:
			q.reverse = true
		case general && option == "BYSCORE" && !q.byScore:
			q.byScore = true
		case general && option == "BYLEX" && !q.byScore:
			return unsupportedReply("ZRANGE BYLEX", "ZRANGE BYSCORE")
		default:
			return redis.Fail(errSyntax)
		}
	}
	if q.limit != -1 && !q.byScore {
		return redis.Fail("ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX")
	}
	return redis.OK
}

// run implements "ZRANGE key start stop [BYSCORE] [REV] [LIMIT offset count] [WITHSCORES]".
func (q rangeQuery) run(c *Core, args []string) redis.Reply {
	if r := q.parse(args[3:]); isError(r) {
		return r
	}
	start := left
	if q.reverse {
		start = right
	}
	if !q.byScore {
		return c.withRange(SortedSetKind, parseIndexRange, args, func(v *value, from, to int) redis.Reply {
			return membersReply(start.peek(v, int64(to))[from:], q.withScores)
		})
	}
	if q.reverse {
		args = []string{args[0], args[2], args[1]}
	}
	return c.withRange(SortedSetKind, parseScoreRange, args, func(v *value, from, to int) redis.Reply {
		if q.offset < 0 {
			return arrayReply()
		}
		if q.limit < 0 {
			q.limit = int64(to)
		}
		matches := &value{members: v.members[from:to]}
		start.take(matches, q.offset)
		return membersReply(start.peek(matches, q.limit), q.withScores)
	})
}
