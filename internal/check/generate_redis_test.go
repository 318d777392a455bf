package check

import (
	"testing"

	"lockstep/internal/recipe"
)

func init() {
	mutations = append(mutations, rewrites(
		`\bsetnx\(`, "set(", `nx = True`, "xx = True", `\bex = `, "px = ", `\bgetset\(`, "setnx(", `"MSETNX"`, `"MSET"`, `psetex`, "setex",
		`\bblpop\b`, "brpop", `blpop, my\.lock, 0`, "blpop, my.lock, 2", `my\.signal, EXPIRE`, "my.signal, 0", `"permit"`, `"permit", "permit"`,
		`\.watch\(my\.lock`, `.watch("other"`, `pipe\.multi\(\)`, "pipe.unwatch()", `catch\("WatchError", `, "attempt(",
		`\bzrank\(`, "zscore(", `>= places`, "> places", `"incr"`, `"decr"`,
		`wall_clock\(\) \+ my\.lease`, "wall_clock()", `< wall_clock\(\)`, "< wall_clock() + 8000", `< wall_clock\(\)`, "< wall_clock() // 1000",
	)...)
}

// redisBases returns recipes with the Redis operations that no built-in lock uses.
func redisBases(t *testing.T) (bases []*recipe.Recipe) {
	for _, name := range []string{"redis/token-list", "redis/watch", "redis/getset", "ports/python-redis-lock", "ports/bsm-redislock"} {
		bases = append(bases, readBase(t, name))
	}
	return bases
}
