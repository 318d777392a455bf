package topology

import (
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// The note under a crashed server stays in the past tense when it must be shortened, in every language.
func TestCrashedServerHadItsZnodes(t *testing.T) {
	source, err := scenarios.Parse("crash.yaml", []byte(`
title: A server crashes
lock: queue
world: {servers: 3}
processes: 5
script: [start: all, until: settled, crash: zk3, wait: 3s]
`))
	if err != nil {
		t.Fatal(err)
	}
	run := uitest.RecordScenario(t, source).Trace
	end := run.Cursor()
	for end.N() < run.Len() {
		end.Next()
	}
	for _, c := range []struct{ language, note, brief string }{
		{"en", "had lock-0,1,2,3,4", "had 5 znodes"},
		{"zh", "曾有 lock-0,1,2,3,4", "曾有 5 个节点"},
	} {
		t.Run(c.language, func(t *testing.T) {
			defer i18n.Use(c.language)()
			s := scene.NewLayout(run).At(end, end.N())
			if _, text := draw(t, s, uitest.PlainLook(false), 80, 12); !strings.Contains(text, c.note) {
				t.Errorf("the picture lacks %q:\n%s", c.note, text)
			}
			if got := s.Servers[2].Brief; got != c.brief {
				t.Errorf("the short note is %q, want %q", got, c.brief)
			}
		})
	}
}
