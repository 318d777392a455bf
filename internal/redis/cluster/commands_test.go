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
