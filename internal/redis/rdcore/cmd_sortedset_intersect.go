package rdcore

import (
	"math"
	"slices"
	"strings"

	"lockstep/internal/redis"
)

// zinterStore implements "ZINTERSTORE destination numkeys key [key ...] [WEIGHTS weight [weight ...]]".
func (c *Core) zinterStore(args []string) redis.Reply {
	n, ok := parseInt(args[1])
	switch {
	case !ok:
		return redis.Fail(errNotInteger)
	case n < 1:
		return redis.Fail("ERR at least 1 input key is needed for 'zinterstore' command")
	case n > int64(len(args)-2):
		return redis.Fail(errSyntax)
	}
	sets := make([]*value, n)
	for i := range sets {
		if sets[i] = c.find(args[2+i]); sets[i] == nil {
			sets[i] = &value{}
		} else if sets[i].kind != SetKind && sets[i].kind != SortedSetKind {
			return redis.Fail(redis.ErrWrongType)
		}
	}
	weights := slices.Repeat([]float64{1}, len(sets))
	for options := args[2+n:]; len(options) > 0; options = options[1+n:] {
		if strings.EqualFold(options[0], "AGGREGATE") {
			return unsupportedReply("ZINTERSTORE AGGREGATE", "ZINTERSTORE WEIGHTS")
		}
		if !strings.EqualFold(options[0], "WEIGHTS") || len(options) <= len(sets) {
			return redis.Fail(errSyntax)
		}
		for i := range weights {
			if weights[i], ok = parseScore(options[1+i]); !ok {
				return redis.Fail("ERR weight value is not a float")
			}
		}
	}
	result := intersect(sets, weights)
	if c.find(args[0]) != nil || len(result.members) > 0 {
		c.commit(result, "ZINTERSTORE", args...)
	}
	return intReply(len(result.members))
}

// intersect returns a sorted set of the members that all sets have in common, each with the weighted sum of its scores.
// Like Redis, it adds the scores from the smallest set to the largest, because the order affects rounding and sums of
// infinities.
func intersect(sets []*value, weights []float64) *value {
	order := make([]int, len(sets))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return len(sets[a].members) - len(sets[b].members) })
	result := &value{kind: SortedSetKind}
	for _, m := range sets[0].members {
		if slices.ContainsFunc(sets, func(v *value) bool { return v.index(m.name) < 0 }) {
			continue
		}
		m.score = 0
		for _, i := range order {
			score := 1.0
			if v := sets[i]; v.kind == SortedSetKind {
				score = v.members[v.index(m.name)].score
			}
			m.score += float64(weights[i] * score)
			if math.IsNaN(m.score) {
				m.score = 0
			}
		}
		result.insertSorted(m)
	}
	return result
}
