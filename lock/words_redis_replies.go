package lock

import (
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"lockstep/redis"
)

// replied is a server's reply as a value.
func replied(r redis.Reply) starlark.Value {
	switch r.Kind {
	case redis.Nil:
		return starlark.None
	case redis.Integer:
		return starlark.MakeInt64(r.Int)
	case redis.Array:
		var list []starlark.Value
		for _, item := range r.Items {
			list = append(list, replied(item))
		}
		return starlark.NewList(list)
	}
	return starlark.String(r.Text)
}

func asIs(_ []string, r redis.Reply) starlark.Value   { return replied(r) }
func asBool(_ []string, r redis.Reply) starlark.Value { return replied(r).Truth() }

func asSetResult(words []string, r redis.Reply) starlark.Value {
	if slices.Contains(words[3:], "GET") {
		return replied(r)
	}
	return replied(r).Truth()
}

func asDeleteResult(words []string, r redis.Reply) starlark.Value {
	if len(words) > 2 {
		return replied(r)
	}
	return replied(r).Truth()
}

func asTuple(_ []string, r redis.Reply) starlark.Value {
	if list, ok := replied(r).(*starlark.List); ok {
		return starlark.Tuple(slices.Collect(list.Elements()))
	}
	return starlark.None
}

func asDict(_ []string, r redis.Reply) starlark.Value {
	d := starlark.NewDict(len(r.Items) / 2)
	for pair := range slices.Chunk(r.Items, 2) {
		_ = d.SetKey(starlark.String(pair[0].Text), replied(pair[1])) // a string is always hashable
	}
	return d
}

func asScore(_ []string, r redis.Reply) starlark.Value {
	if f, err := strconv.ParseFloat(r.Text, 64); err == nil {
		return starlark.Float(f)
	}
	return replied(r)
}

func asScoredMembers(_ []string, r redis.Reply) starlark.Value {
	var members []starlark.Value
	for pair := range slices.Chunk(r.Items, 2) {
		members = append(members, starlark.Tuple{replied(pair[0]), asScore(nil, pair[1])})
	}
	return starlark.NewList(members)
}

func asRange(words []string, r redis.Reply) starlark.Value {
	if slices.Contains(words[4:], "WITHSCORES") {
		return asScoredMembers(words, r)
	}
	return replied(r)
}
