package fakeredis_test

import (
	"testing"

	"lockstep/internal/redis"
	"lockstep/internal/redis/fakeredis"
)

func TestScriptWithoutKeysIsNotRefused(t *testing.T) {
	const script = "return redis.call('setnx', KEYS[1] or ARGV[1], 1)"
	for keys, refused := range map[string]bool{"0": false, "1": true} {
		m := fakeredis.DescribeReply([]string{"EVAL", script, keys, "lock"}, false, redis.Number(0), fakeredis.KeyEffect{})
		if (m.Err != "") != refused {
			t.Errorf("with %s keys: %+v", keys, m)
		}
	}
}
