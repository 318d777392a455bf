package realclock_test

import (
	"flag"
	"net"
	"os"
	"strings"
	"testing"

	"lockstep/internal/backend"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tracelaws/realruns"
)

var all = flag.Bool("realclock.all", false, "repeat every what-if on real servers")

func TestMain(m *testing.M) { os.Exit(realruns.Check(m.Run)) }

func TestRealServers(t *testing.T) {
	target := must(backend.Parse("real"))
	defer target.Close() // later runs reuse the ensemble, whose leader has changed
	cases := whatIfs(t)
	if !*all {
		cases = cases[:1]
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			rec := open(t, c.link)
			if backend.UsesEnsemble(rec.Plan) {
				testserver.NeedZooKeeper(t)
			} else {
				testserver.NeedRedis(t)
			}
			real, err := target.Confirm(t.Context(), rec)
			if err != nil {
				t.Fatal(err)
			}
			v := real.Result.Verdict
			t.Log(strings.Join(v.Sentences(), "\n"))
			if !real.Real() || !v.IsTimed() {
				t.Fatal("the run was not repeated on the real clock")
			}
			if isExcused := c.isBetweenMessages && v.IsWarning(); !v.Agrees() && !isExcused {
				t.Errorf("the outcomes differ: lockstep run '%s' --on real", c.link)
			}
		})
	}
}

func TestUnsuitableEnsembleIsRefused(t *testing.T) {
	existing := must(net.Listen("tcp", "127.0.0.1:0"))
	defer existing.Close()
	for on, want := range map[string]replayable.Reason{
		"zk://" + existing.Addr().String(): replayable.ExistingEnsemble,
		"ensemble:5":                       replayable.EnsembleSize,
	} {
		target := must(backend.Parse(on))
		defer target.Close()
		if _, err := target.Confirm(t.Context(), open(t, crashedLeader)); reasonOf(err) != want {
			t.Errorf("--on %s: got %v, want the refusal %q", on, err, want)
		}
	}
}
