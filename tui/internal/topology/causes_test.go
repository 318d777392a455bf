package topology

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// picturesOf returns the picture of each step of a run, as a terminal of 80 by 24 cells shows it, followed by its calls.
func picturesOf(t *testing.T, rec *scenarios.Recording) (pictures []string) {
	const width = 80
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for _, step := range rec.Steps() {
		c.Seek(step.End)
		s := layout.WithCalls(c, step.From, playback.CountedBefore(rec, step.From))
		draw(t, s, uitest.PlainLook(true), width, PaneHeight(width, Boxed)) // ASCII arrows are wider
		_, text := draw(t, s, uitest.PlainLook(false), width, PaneHeight(width, Boxed))
		pictures = append(pictures, text+"\n"+scene.CallsOf(s).Text())
	}
	return pictures
}

func anyContains(pictures []string, text string) bool {
	return slices.ContainsFunc(pictures, func(p string) bool { return strings.Contains(p, text) })
}

func TestPictureShowsCause(t *testing.T) {
	for lesson, wants := range map[string][]string{
		"all-standby":            {"╳ reply lost", "zk ┄╳ c1 (reply lost: created active)"},
		"orphan fixed true":      {"c1: getChildren → [lock-c1#1-0]"},
		"second-try":             {"╳ request lost: getChildren"},
		"gone-before-watch":      {"stale reply: [lock-1 lock-0]"},
		"last-check fenced true": {"─ token 7 ─", "write 150 ┄▷", "(write 150, token 5)", "write 150, token 5 < 7, REJECTED", "c1  token 5 < 7"},
		"session-expiry":         {"! c1        ║    ║        ● c2", "c1 ─╱─ zk"},
		"controller-epoch":       {"token 1 < 2, REJECTED", `"c2"`},
		"redis-lock":             {`value "c1#1"`, "c1: SET lock c1#1 NX PX 10000 → OK", `EVAL "compare and delete" lock c1#1 → done`},
		"redis-delete":           {"B: SET lock B#1 NX → OK; PEXPIRE lock 10000 → 1", "A: DEL lock → 1", "B's, deleted by A"},
		"redis-expire":           {"NX → no reply yet", "NX → reply lost", "NX → refused"},
		"redis-stale-lock":       {"no TTL", `value "A#1 t=10s"`, `redis ┄▷ B (reply: "A#1 t=10s")`},
		"redis-semaphore":        {"counter", `value "3"`, "(reply: 1)", "ZADD lock 1 A#1"},
		"missed-unlock":          {"SUBSCRIBE lock:free → in flight", "PUBLISH to 0 subscribers; c2: earlier SUBSCRIBE"},
		"multi-lock":             {"c1 holds a lock, and c2 part of one."},
		"watchdog":               {"PUBLISH to 0 subscribers", "→ not the owner"},
		"redlock-error":          {"→ OK (r1 r2 r3 r4), request lost (r5)"},
		"redlock-pause":          {"r5 ┄▷ c1 (reply: OK)", "→ late reply: OK (r5)"},
		"table":                  {"contains c1#1", "INSERT INTO locks VALUES ('lock', 'c1#1') ON CONFLICT DO NOTHING → 1 row"},
	} {
		words := strings.Fields(lesson)
		pictures := picturesOf(t, uitest.RecordEdition(t, words[0], 1, words[1:]...))
		for _, want := range wants {
			if !anyContains(pictures, want) {
				t.Errorf("no step of %s shows %q", lesson, want)
			}
		}
	}
}

func TestBarrierDrawsEveryNotification(t *testing.T) {
	hasFourArrows := func(picture string) bool {
		return slices.ContainsFunc(strings.Split(picture, "\n"), func(line string) bool {
			return strings.Count(line, "▼") == 4 && !strings.Contains(line, "━▼")
		})
	}
	if pictures := picturesOf(t, uitest.Record(t, "barrier")); !slices.ContainsFunc(pictures, hasFourArrows) {
		t.Errorf("no step has four arrows apart from the line of ownership:\n%s", strings.Join(pictures, "\n"))
	}
}

func TestPictureOmitsOutdatedResults(t *testing.T) {
	for _, picture := range picturesOf(t, uitest.Record(t, "redlock-error")) {
		if strings.Contains(picture, "refused (r1 r2 r3 r4), request lost") {
			t.Errorf("a retry has a result from r5, which has changed since:\n%s", picture)
		}
	}
	for _, picture := range picturesOf(t, uitest.Record(t, "missed-change")) {
		drawing, _, _ := strings.Cut(picture, "▼ notifies")
		if strings.Contains(drawing, "version 2") && strings.Contains(drawing, "▼") {
			t.Errorf("the second write notifies nobody, but has an arrow:\n%s", picture)
		}
	}
}

func TestZnodesShowOnlyTokensThatRunUses(t *testing.T) {
	for _, lesson := range []string{"last-check", "controller-epoch"} {
		if anyContains(picturesOf(t, uitest.RecordEdition(t, lesson, 1)), "─ token") {
			t.Errorf("%s shows a czxid as a token", lesson)
		}
	}
}

func TestPictureShowsCommandsOfAnyRecipe(t *testing.T) {
	for recipe, wants := range map[string][]string{
		`service = "database"
table = "locks (name TEXT PRIMARY KEY, owner TEXT)"
def acquire(my):
    sql("INSERT INTO locks (name) VALUES (?) ON CONFLICT DO NOTHING", my.lock)
    sql("BEGIN")
    sql("SELECT * FROM locks WHERE name = ? FOR UPDATE", my.lock)
def release(my):
    sql("COMMIT")
`: {"FOR UPDATE → no reply yet", "COMMIT → done"},
		`service = "redis"
def acquire(my):
    set(my.lock, unique() + " \x1b[2J\n 4102444800000", nx = True)
def release(my):
    publish("news", "free")
    incr(my.lock)
`: {`value "c1#1  [2J  4102444800000"`, "→ 0 subscribers", "→ error: ERR value is not an integer"},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "mine.star"), []byte(recipe), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Read(filepath.Join(dir, "mine.yaml"), strings.NewReader(`{lock: mine.star, processes: 2, job: {hold: 5s},
  script: [start: c1, wait: 1s, start: c2, wait: 10s]}`))
		if err != nil {
			t.Fatal(err)
		}
		pictures := picturesOf(t, uitest.RecordScenario(t, s))
		for _, want := range wants {
			if !anyContains(pictures, want) {
				t.Errorf("no step shows %q:\n%s", want, strings.Join(pictures, "\n"))
			}
		}
	}
}

func TestReleaseCountsItsSubscribers(t *testing.T) {
	s, err := scenarios.Parse("mine.yaml", []byte(`{lock: redisson, processes: 3, job: {hold: 5s}, script: [start: all, wait: 20s]}`))
	if err != nil {
		t.Fatal(err)
	}
	if pictures := picturesOf(t, uitest.RecordScenario(t, s)); !anyContains(pictures, "PUBLISH to 2 subscribers") {
		t.Errorf("no step counts both waiters:\n%s", strings.Join(pictures, "\n"))
	}
}

func TestLongRunSaysWhatItOmits(t *testing.T) {
	const limit, note = 20_000, "event 20,000"
	rec := fixture.Record(t, "lock: redis", "processes:", "  c1: [{repeat: 2000, do: [acquire, hold: 1ms, release]}]",
		"script: [start: c1, until: ended]")
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for events, isLate := range map[int]bool{limit: false, limit + 1: true, rec.Trace.Len(): true} {
		c.Seek(events)
		s := layout.WithCalls(c, events-10, events-10)
		if hasCommands := len(s.Commands) > 0; hasCommands == isLate {
			t.Errorf("after %d events, got the commands %v", events, s.Commands)
		}
		for _, width := range []int{40, 80} {
			if _, picture := draw(t, s, uitest.PlainLook(false), width, PaneHeight(width, Boxed)); strings.Contains(picture, note) != isLate {
				t.Errorf("after %d events, want the note: %v, got\n%s", events, isLate, picture)
			}
		}
		if strings.Contains(s.Text(), note) != isLate {
			t.Errorf("after %d events, want the note: %v, got %q", events, isLate, s.Text())
		}
	}
}
