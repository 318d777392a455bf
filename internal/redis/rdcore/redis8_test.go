package rdcore_test

import (
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/redis"
	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/repotest/testserver"
)

// The core follows Redis 7.0. This file states how Redis 8.0 differs, so that the comparisons are exact on both.

// startRedis starts a real server of a known version, and returns its address and whether it is Redis 8.
func startRedis(t *testing.T, options ...string) (addr string, isRedis8 bool) {
	t.Helper()
	addr = testserver.Redis(t, options...).Addr
	return addr, serverversion.Redis(t, addr) == serverversion.Redis8
}

// redis8Scripts holds both replies, as text, of the scripts that Redis 8 answers differently.
var redis8Scripts = map[string]struct{ core, redis8 string }{
	// A number argument is formatted with as few digits as identify it, instead of 17.
	`redis.call("set", "n", 0.1) return redis.call("get", "n")`: {`"0.10000000000000001"`, `"0.1"`},
	// A script may call WAIT, which returns at once.
	`return redis.call("wait", 1, 1)`: {
		"(error) " + notAllowedFromScript + " script: 326e112656ef7ab17b3fac84c412cdb6f35e713a, on @user_script:1.",
		"(integer) 0",
	},
}

const notAllowedFromScript = "ERR This Redis command is not allowed from script"

// redis8Commands lists the commands that Redis 8 adds and that the core treats as unknown, as Redis 7.0 does.
var redis8Commands = strings.Fields(`HEXPIRETIME HPEXPIRETIME HPERSIST HGETDEL HGETEX HSETEX
	VADD VCARD VDIM VEMB VGETATTR VINFO VISMEMBER VLINKS VRANDMEMBER VREM VSETATTR VSIM`)

// isRefusedPop reports whether the core's reply refuses a script's blocking pop. Redis 8 runs such a pop without
// blocking, as both versions do in a transaction.
func isRefusedPop(name string, reply redis.Reply) bool {
	return redis.IsBlockingPop(name) && reply.Text == notAllowedFromScript
}

// withShortScores returns the core's reply with the scores of sorted sets as Redis 8 formats them: with as few digits
// as identify them, instead of 17.
func withShortScores(reply redis.Reply) redis.Reply {
	score, err := strconv.ParseFloat(reply.Text, 64)
	if err == nil && strings.Contains(reply.Text, ".") {
		reply.Text = shortScore(score)
	}
	for i, item := range reply.Items {
		reply.Items[i] = withShortScores(item)
	}
	return reply
}

// shortScore formats a score as Redis 8 does. It uses an exponent only for a number that would end in many zeros.
func shortScore(score float64) string {
	plain := strconv.FormatFloat(score, 'f', -1, 64)
	if strings.HasSuffix(plain, "00000000") {
		return strconv.FormatFloat(score, 'e', -1, 64)
	}
	return plain
}
