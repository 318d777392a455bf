package sweep

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
)

// shownText returns the headline and narration of each step of a scenario in testdata/cases, one step on each line,
// and then its summary and its transcript.
func shownText(t *testing.T, name string) string {
	d := show(recordLesson(t, "testdata/cases/"+name+".yaml"), "")
	var lines []string
	for _, s := range d.steps {
		lines = append(lines, "["+s.picture.Headline+"] "+s.narration)
	}
	lines = append(lines, d.summary...)
	narrator := story.Of(d.rec.Trace)
	for c := d.rec.Trace.Cursor(); c.N() < d.rec.Trace.Len(); {
		e, _ := c.Next()
		if line, shown := narrator.Line(c, e); shown {
			lines = append(lines, line.Text)
		}
	}
	return strings.Join(lines, "\n")
}

// A causeCase gives patterns for the shownText of a scenario. An empty pattern for wrong text excludes nothing.
type causeCase struct{ file, want, wrong string }

func checkCauses(t *testing.T, cases []causeCase) {
	for _, test := range cases {
		t.Run(test.file, func(t *testing.T) {
			text := shownText(t, test.file)
			isWrong := test.wrong != "" && regexp.MustCompile(test.wrong).MatchString(text)
			if isWrong || !regexp.MustCompile(test.want).MatchString(text) {
				t.Errorf("want %q and not %q in:\n%s", test.want, test.wrong, text)
			}
		})
	}
}

func TestCausesAndEffects(t *testing.T) {
	checkCauses(t, []causeCase{
		{"db-crash-frees", `\[c1 holds the lock\.\] db crashes\. c1's row is committed, so it survives`, `frees|crash ends`},
		{"db-crash-lease", `db crashes\. c1's row is committed, so it survives`, `frees|crash ends`},
		{"db-crash-advisory", `frees c1's database lock\.\] db crashes\. The crash ends c1's connection`, `c1's transaction|c1's row`},
		{"redlock-leftover", `\[No client holds the lock\.\] .*c2 releases`, `too few masters`},
		{"redlock-paused-master", `\[No client holds the lock\.\] .*c1 releases`, `too few masters`},
		{"reader-behind-dead-writer", `c was blocked by the znode of w, which had crashed\. At 8\.000 s, w's session expired`, `c waited while`},
		{"reader-behind-live-writer", `gave up at .* c was blocked by w's znode`, `c waited while`},
	})
	checkStatements(t, []statementCase{
		{"committed row", "table", 2, "crash db", "c1's row is committed, so it survives the crash", "frees"},
		{"open transaction", "table-connection", 4, "crash db", "The crash ends c1's connection", "survives the crash"},
		{"released key on a crashed master", "redlock", 4, "crash r1", "HEADLINE: No client holds the lock.", "c1 has keys on too few masters"},
	})
}

func TestStepTellsWhatExplainsIt(t *testing.T) {
	checkCauses(t, []causeCase{
		{"badversion-untold", `c2 and c3 read "free".* c2 writes "c2".* c3's setData request fails with BadVersion`, ``},
		{"badversion-crowd", `requests of c3, c4, c5, c6, c7 and c8 fail with BadVersion`, `c8 gets NodeExists`},
		{"reconnect-untold", `\[c1 holds the lock\.\] .*c1, c2 and c3 reconnect, and their sessions have not expired`, ``},
		{"tokenless/expiry-untold", `expires the key lock, which c1 set`, ``},
		{"tokenless/expiry-untold", `The key “lock” expires on redis\. c1 had set it\. c2 sets the key`, ``},
		{"tokenless/expiry-untold", `c2 acquired the lock while c1, whose key had expired`, `before c1 had released`},
	})
	checkStatements(t, []statementCase{
		{"partition heals in time", "session-expiry", 3, "heal c1", "c1 reconnects, and its session has not expired", "c1's session expires (timeout"},
		{"every loser is named", "herd", 0, "n=5", "c3, c4 and c5 get NodeExists, because c1", "c5 gets NodeExists, because c1"},
		{"restart is told once", "redis-failover", 0, "wait=false", "r1 restarts. r1 no longer has A's key", "so it restarts"},
	})
}

func TestHolderOfExpiredTokenlessKeyIsStale(t *testing.T) {
	steps := show(recordLesson(t, "testdata/cases/tokenless/expiry-untold.yaml"), "").steps
	for _, test := range []struct {
		after  string
		c1, c2 scene.State
	}{
		{"c1 now holds", scene.Holding, scene.Idle},
		{"c2 now holds", scene.Stale, scene.Holding},
	} {
		i := slices.IndexFunc(steps, func(s step) bool { return strings.Contains(s.narration, test.after) })
		if clients := steps[i].picture.Clients; clients[0].State != test.c1 || clients[1].State != test.c2 {
			t.Errorf("after %q, c1 is %v and c2 is %v; want %v and %v", test.after, clients[0].State, clients[1].State, test.c1, test.c2)
		}
	}
}

func TestSummaryTellsOnlyAbnormalWaits(t *testing.T) {
	const anyWait = `waited \d|waited while|was blocked`
	checkCauses(t, []causeCase{
		{"ordinary-queueing", `never had too many holders`, anyWait},
		{"ordinary-polling", `never had too many holders`, anyWait},
		{"crashed-waiter", `Faults: crash c2`, anyWait},
		{"paused-holder", `c2 was blocked by c1, which was paused\. By [\d.]+ s, c1's lease had expired`, `waited while`},
		{"paused-successor", `c2 could not proceed because it was paused`, `waited while`},
		{"slow-poller", `c2 waited although no running client held the lock`, `waited while`},
	})
}

// The language is global, so this test must not be parallel.
func TestCausesInChinese(t *testing.T) {
	defer i18n.Use("zh")()
	checkCauses(t, []causeCase{
		{"db-crash-frees", `c1 的行已经提交`, ``},
		{"redlock-leftover", `没有客户端持有锁`, `少数主节点`},
		{"reader-behind-dead-writer", `c 被已崩溃的 w 的节点挡住`, ``},
		{"badversion-untold", `c3 预期的不符`, ``},
		{"tokenless/expiry-untold", `c1 设置的键 lock 过期`, ``},
		{"paused-holder", `c1 正处于停顿中`, ``},
	})
}

// The audit must reject each of these former statements and omissions.
func TestAuditRejectsWrongCauses(t *testing.T) {
	addToSummary := func(text string) func(*display) {
		return func(d *display) { d.summary = append(d.summary, text) }
	}
	// replaceKind returns a function that makes each selected fact of one kind a fact of another.
	replaceKind := func(old, new *fact.Kind) func(*display) {
		return func(d *display) {
			for _, s := range d.steps {
				for i := range s.selected {
					if s.selected[i].Kind == old {
						s.selected[i].Kind = new
					}
				}
			}
		}
	}
	for _, test := range []struct {
		file    string
		falsify func(*display)
		class   string
	}{
		{"db-crash-frees", replaceKind(fact.CrashKeepsRow, fact.CrashFreesLocks), "selected fact crash_frees_locks"},
		{"db-crash-advisory", replaceKind(fact.CrashFreesLocks, fact.CrashKeepsRow), "selected fact crash_keeps_row"},
		{"redlock-leftover", func(d *display) {
			d.steps[len(d.steps)-1].picture.Headline = "No holder: c1 has keys on too few masters."
		}, "headline headline.minority (who waits)"},
		{"reader-behind-dead-writer", addToSummary("From 0.028 s to 8.000 s, c waited while a and b held the lock."),
			"summary past.cause.held (why a client waits)"},
		{"ordinary-queueing", addToSummary("From 1.000 s to 4.000 s, c2 waited while c1 held the lock."), "summary past.cause.held (who waits)"},
		{"badversion-untold", replaceKind(fact.BadVersion, fact.SendsRequest), "untold BadVersion"},
		{"reconnect-untold", replaceKind(fact.Reconnects, fact.OpensSession), "untold reconnection"},
	} {
		t.Run(test.file, func(t *testing.T) {
			d := show(recordLesson(t, "testdata/cases/"+test.file+".yaml"), "")
			test.falsify(d)
			wantFinding(t, auditDisplay(d, nil), test.class)
		})
	}
}
