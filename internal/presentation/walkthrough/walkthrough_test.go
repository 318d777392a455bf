package walkthrough_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func TestStepExplanations(t *testing.T) {
	for _, c := range []struct {
		lesson         string
		step           int
		want, unwanted string
	}{
		{"herd", 2, "c1 creates the ephemeral znode lock-node", "session"},
		{"herd", 4, "c3, c4 and c5 get NodeExists", "c2"},
		{"herd", 10, "c2 releases the lock. c3, c4 and c5 each acquire and release the lock.", "c1"},
		{"read-write", 11, "wim releases the lock. cat has the lowest", "wim and cat"},
		{"election", 2, "Without a heartbeat, c1's 6 s timeout will run out", "While paused"},
		{"election", 7, "c1 resumes.", "unaware that time has passed"},
		{"kinds", 4, "c1 creates the TTL znode “note”", "creates the znodes"},
		{"minority", 4, "With zk2 and zk3 down", "With zk3 down"},
	} {
		rec := uitest.RecordEdition(t, c.lesson, 1)
		step, cursor := rec.Steps()[c.step-1], rec.Trace.Cursor()
		cursor.Seek(step.End)
		if got := step.Explain(story.Of(rec.Trace), cursor); !strings.Contains(got, c.want) || strings.Contains(got, c.unwanted) {
			t.Errorf("%s step %d: got %q, want %q and not %q", c.lesson, c.step, got, c.want, c.unwanted)
		}
	}
}

func TestTermsAreIntroducedGradually(t *testing.T) {
	tier.Slow(t)
	runs := []*scenarios.Recording{uitest.Record(t, "gc-pause", "fenced", "true")}
	for _, lesson := range scenarios.Names() {
		runs = append(runs, uitest.Record(t, lesson))
	}
	used := map[string]bool{}
	for _, rec := range runs {
		run := walkthrough.New(rec, nil)
		for i, step := range run.All() {
			if len(step.Words) > 1 {
				t.Errorf("%s step %d introduces %d terms", rec.Plan.Scenario.Name(), i+1, len(step.Words))
			}
		}
		for _, w := range run.Words {
			used[bareName(w.Name)] = true
		}
	}
	glossary := i18n.Area("glossary").All()
	for key, text := range glossary {
		if term, ok := strings.CutSuffix(key, ".means"); ok && (!used[bareName(glossary[term])] || len(strings.Fields(text)) > 45) {
			t.Errorf("no lesson uses %q, or its definition is too long", term)
		}
	}
}

// bareName returns the form that a glossary term shares with a lesson's own term, which replaces it.
func bareName(term string) string {
	name, _, _ := strings.Cut(term, " (")
	return strings.ToLower(name)
}

func TestRedisLessonsDefineNoZooKeeperTerm(t *testing.T) {
	for _, term := range walkthrough.Terms(uitest.Record(t, "redis-failover")) {
		if strings.Contains(term.Means, "session") {
			t.Errorf("the glossary has %q", term.Name)
		}
	}
}

func TestPanesDoNotDependOnBuiltInText(t *testing.T) {
	keywords := i18n.Messages{}
	for key := range story.Of(trace.New(false)).Messages {
		keywords[key] = "znode session key lease leader requests"
	}
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		panes, _ := walkthrough.Panes(rec)
		for i, step := range walkthrough.New(rec, nil).All() {
			reworded := &pane.Moment{Rec: rec, Cursor: step.Moment.Cursor, From: step.From, NarrateFrom: step.NarrateFrom, Narrator: story.Narrator{Messages: keywords}}
			for _, p := range panes {
				if walkthrough.Needs(p, reworded) != pane.Relevant(p, step.Moment) {
					t.Errorf("%s step %d: the %s pane depends on wording", lesson, i+1, p.Name())
				}
			}
		}
	}
}

func TestUserNarrationOpensPanes(t *testing.T) {
	for say, want := range map[string]bool{"Look at the sessions.": true, "Look closely.": false} {
		s, err := scenarios.Parse("mine.yaml", []byte("title: Mine\nchapter: Test\ngoal: Test.\nlock: queue\nprocesses: 1\nscript:\n  - say: "+say+"\n  - start: c1\n"))
		if err != nil {
			t.Fatal(err)
		}
		got := false
		for _, step := range walkthrough.New(uitest.RecordScenario(t, s), nil).All() {
			got = got || slices.ContainsFunc(step.Panes, func(p pane.TextPane) bool { _, ok := p.(*pane.Sessions); return ok })
		}
		if got != want {
			t.Errorf("%q: sessions pane shown: %v, want %v", say, got, want)
		}
	}
}

// TestDatabaseRunsUseDatabaseTerms detects messages that lack a database variant and so fall back to the Redis wording.
func TestDatabaseRunsUseDatabaseTerms(t *testing.T) {
	redis := regexp.MustCompile(`\b(keys?|Redis|TTL|masters?|replicas?)\b|[{}]|why\.`)
	check := func(text string) {
		t.Helper()
		if redis.MatchString(text) {
			t.Fatalf("unsuitable for a database: %q", text)
		}
	}
	for _, recipe := range []string{"table", "table-lease", "table-connection"} {
		s, err := scenarios.Parse("mine.yaml", []byte("title: Mine\nchapter: Test\ngoal: Test.\nlock: "+recipe+"\nprocesses: 2\nscript:\n  - start: c1\n  - until: c1 holds\n  - start: c2\n  - wait: 1s\n  - release: c1\n"))
		if err != nil {
			t.Fatal(err)
		}
		rec := uitest.RecordScenario(t, s)
		options, err := rec.OptionsAt(t.Context(), rec.Trace.Len()/2)
		if err != nil || len(options.Faults()) == 0 {
			t.Fatalf("no faults are possible: %v", err)
		}
		for _, option := range options.Faults() {
			outcome, err := rec.Preview(t.Context(), option.Move)
			if err != nil {
				t.Fatal(err)
			}
			check(outcome)
			branch, err := rec.Branch(t.Context(), option.Move, nil)
			if err != nil {
				t.Fatal(err)
			}
			for _, step := range walkthrough.New(branch, nil).All() {
				check(step.Why)
				for _, p := range step.Panes {
					check(p.Help())
					check(uitest.Text(p.View(step.Moment, 100, 10)))
				}
			}
		}
	}
}
