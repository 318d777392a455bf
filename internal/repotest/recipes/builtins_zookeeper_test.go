package recipes

import (
	"strings"
	"testing"
)

// The results of valid calls are tested against a real server too, in internal/backend/agreement.
func TestZooKeeperDiagnostics(t *testing.T) {
	for code, want := range map[string]string{
		`create("x", "EPHEMERAL")`:                 "write EPHEMERAL without quotes",
		`create("x", EPHEMERAL, sequence = True)`:  "not both",
		`create("x", "a", value = "b")`:            "data twice",
		`create("x", b"", ephemeral = True)`:       "without the b prefix",
		`create("x", my.name.encode())`:            "strings instead of bytes",
		`create("x", parents = (1,))`:              "True, False or CONTAINER",
		`create("x", ephemeral = True, ttl = 5)`:   "cannot use ttl with EPHEMERAL",
		`data, stat = get(my.lock); data`:          "get(name, stat = True)",
		`retry(get, "x", watch = release)`:         "use watch_data(name)",
		`delete("x", recursive = True)`:            "unsupported",
		`set("x", "v", version = 1 << 40)`:         "stat.version",
		`exists(my.lock).owner_session_id`:         "ephemeralOwner",
		`multi([])`:                                "use transaction()",
		`transaction().set("x", "v")`:              "set_data",
		`transaction().create("x", CONTAINER)`:     "unsupported",
		`transaction().create("x", makepath=True)`: "ensure_path",
		`watch_state("EXPIRED")`:                   "RECONNECTED or LOST",
		`client_id[0]`:                             "use session_id()",
		`"{}".frmat(1)`:                            "test.yaml:10:",
	} {
		got, _, _ := strings.Cut(evaluate(t, "zookeeper", code), "\n")
		if !strings.HasPrefix(got, "stopped: ") || !strings.Contains(got, want) {
			t.Errorf("%s\n got %s\nwant %s", code, got, want)
		}
	}
}
