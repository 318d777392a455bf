package cluster

import (
	"strings"
	"testing"
)

func TestCheckCommand(t *testing.T) {
	for _, c := range []struct{ version, command, want string }{
		{"Redis 6.0.16", "SET k v NX PX 100", ""},
		{"Redis 6.0.16", "SET get get KEEPTTL", ""},
		{"Redis 6.0.16", "PEXPIRE k 100", ""},
		{"Redis 6.0.16", "LPOP", ""},
		{"Redis 6.0.16", "getdel k", `Redis 6.0.16 is installed, but the command "GETDEL" needs Redis 6.2 or later`},
		{"Redis 6.0.16", "SET k v NX GET", `"SET NX GET" needs Redis 7.0`},
		{"Redis 6.2.14", "SET k v GET", ""},
		{"Redis 6.2.14", "PEXPIRE k 100 GT", `"PEXPIRE GT" needs Redis 7.0`},
		{"Redis 6.2.14", "MULTI 0 2 GET k 4 PEXPIRE k 100 GT", `"PEXPIRE GT" needs Redis 7.0`},
		{"Redis 6.2.14", "MULTI 0 3 PEXPIRE k 100 2 GET k", ""},
		{"Redis 6.2.14", "EVAL return(redis.call('pexpire',KEYS[1],100,'GT')) 1 k", `"PEXPIRE GT" needs Redis 7.0`},
		{"Redis 6.2.14", "EVAL return(redis.call('pexpire',KEYS[1],100)) 1 k", ""},
		{"Redis 6.2.14", "EVAL return(redis.call('get','k')=='me'and(redis.pcall('pexpire','k',1,ARGV[1]))) 0 NX", `"PEXPIRE NX"`},
		{"Redis 6.2.14", "EVAL return(redis.call(unpack(ARGV))) 0 pexpire k 100 GT", `"PEXPIRE GT"`},
		{"Redis 6.2.14", "EVAL return(redis.call('pexpire','k',100,unpack(ARGV))) 0", ""},
		{"Redis 6.2.14", "SCRIPT LOAD return(redis.call('set','k','v','nx','get'))", `"SET nx get" needs Redis 7.0`},
		{"Redis 6.2.14", "EVAL return(redis.call()) 9", ""},
		{"Redis 6.2.14", "EVAL ( 0", ""},
		{"Redis 6.2.14", "EVALSHA 00 0", ""},
		{"Redis 7.0.15", "PEXPIRE k 100 GT", ""},
		{"Valkey 8.1.1", "GETDEL k", ""},
		{"", "GETDEL k", ""},
	} {
		err := CheckCommand(c.version, strings.Fields(c.command))
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s on %q: got %v, want %q", c.command, c.version, err, c.want)
		}
	}
}
