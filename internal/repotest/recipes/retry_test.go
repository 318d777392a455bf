package recipes

import (
	"fmt"
	"testing"

	"lockstep/scenarios"
)

// The first reply is lost in each case, so the request is repeated unless its deadline has passed.
func TestRetryAfterLostReply(t *testing.T) {
	for _, c := range []struct{ service, call, want string }{
		{"zookeeper", `surely(exists, "x")`, "None"},
		{"zookeeper", `surely(lambda: get("x"))`, "None"},
		{"zookeeper", `surely(create, "x", EPHEMERAL)`, "None"},
		{"zookeeper", `surely(set, "x", "v")`, "False"},
		{"zookeeper", `surely(delete, "x")`, "True"},
		{"zookeeper", `surely(lambda: delete("x"))`, "True"},
		{"zookeeper", `retry(delete, "x")`, "False"},
		{"redis", `surely(set, "k", "v", nx = True)`, "False"},
		{"redis", `surely(get, "k")`, "None"},
		{"redis", `surely(eval, "return 0", [], [])`, "True"},
		{"redis", `retry(eval, "return 0", [], [])`, "0"},
		{"redis", `surely(get, "k", until = deadline(0))`, "False"},
		{"redis", `retry(get, "k", until = deadline(0))`, "LOST"},
		{"database", `surely(sql, "SELECT * FROM t")`, "[]"},
		{"database", `surely(sql, "DELETE FROM t")`, "True"},
		{"database", `retry(sql, "DELETE FROM t")`, "0"},
	} {
		s, err := scenarios.Parse("retry.yaml", fmt.Appendf(nil, `title: T
chapter: C
goal: G
processes: 1
script: [drop reply: c1, start: c1, wait: 5s]
lock: |
  service = %q
  table = "t (name TEXT)"
  def acquire(my):
      fail("got " + str(%s))
  def release(my):
      pass
`, c.service, c.call))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		r, err := scenarios.Record(t.Context(), p, 0, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Result.AcquireError; got != "got "+c.want {
			t.Errorf("%s: %s, want %s", c.call, got, c.want)
		}
	}
}
