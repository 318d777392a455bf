package scenarios

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// A holder that cannot reconnect after a failover loses its lock, so no text may promise more.
func TestFailoverClaimHasItsCondition(t *testing.T) {
	const scenario = `title: t
chapter: c
goal: g
world: {servers: 3}
lock: queue
processes: 2
script:
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
  - crash: leader
  - cut: c1
  - until: c2 holds
expect: [c1.expired_ms >= 0]
`
	if r := mustRecord(t, mustBind(t, mustParse(t, scenario), nil)); !r.Result.OK() {
		t.Errorf("the holder keeps its lock without reconnecting: %+v", r.Result.Expectations)
	}

	claim := regexp.MustCompile(`[^.。|]*(lock survives (a failover|the crash|the loss)|loses no ZooKeeper lock|ZooKeeper 锁[就也]不会)[^.。|]*`)
	for _, file := range []string{"../README.md", "../README.zh-CN.md", "../docs/primer.md", "lessons/leader-failover.yaml",
		"../internal/i18n/messages/en/course.txt", "../internal/i18n/messages/zh/course.txt"} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		sentences := claim.FindAllString(strings.Join(strings.Fields(string(text)), " "), -1)
		if sentences == nil {
			t.Errorf("%s no longer makes the claim; update this test", file)
		}
		for _, sentence := range sentences {
			if !strings.Contains(sentence, "reconnects") && !strings.Contains(sentence, "重连") {
				t.Errorf("%s: %q lacks the condition that the holder reconnects in time", file, sentence)
			}
		}
	}
}
