package pane_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// contentionScenario is a scenario in which three clients contend for a lock. The recipe's name replaces %s.
const contentionScenario = `title: contest
chapter: test
goal: test
text: test
processes: 3
world: {lease: 9s}
lock: %s
job: {hold: 2s}
script:
  - start: all
  - wait: 300ms
  - drop reply: c2
  - until: ended
`

func record(t *testing.T, text string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return uitest.RecordScenario(t, s)
}

// requestCode maps each operation to the code, with alternatives separated by "|", expected on the line that sends it.
var requestCode = map[string]string{
	"create": "create", "get_children": "children(", "exists": "watch(|exists(", "delete": "delete", "sync": "sync()", "SET": "set,|m.set(", "PEXPIRE": "expire(",
	"DEL": "delete(", "INCR": "incr(", "WAIT": "replicated,", "EVAL": "eval,|eval(", "SUBSCRIBE": "subscribe|eval,", /* resubscribes with the next request */
	"UNSUBSCRIBE": "", // sent automatically when acquire ends
	"INSERT":      "INSERT|TAKE", "UPDATE": "UPDATE", "DELETE": "DELETE", "BEGIN": "BEGIN", "ROLLBACK": "ROLLBACK",
}

// In every recipe, a client that awaits a reply is shown at the line that sent the request, and any other waiting
// client at a line that waits.
func TestSourceShowsCurrentLine(t *testing.T) {
	for _, r := range recipe.Recipes() {
		rec := record(t, fmt.Sprintf(contentionScenario, r.Name))
		m := uitest.At(rec, 0)
		seen := map[string]bool{}
		for {
			e, ok := m.Cursor.Next()
			if !ok {
				break
			}
			if e.Node == trace.NoNode {
				continue
			}
			want := ""
			switch {
			case e.Kind == trace.Send && e.Msg.Class == trace.Request:
				want = requestCode[e.Msg.Op.String()]
			case e.Kind == trace.Wait:
				want = "wait("
			default:
				continue
			}
			p := m.State().Procs[e.Node]
			if p.Phase != trace.Acquiring && p.Phase != trace.Releasing {
				continue
			}
			code := strings.ReplaceAll(pane.CurrentLines(m)[e.Node], "pause(", "wait(")
			seen[want] = true
			if code == "" || !slices.ContainsFunc(strings.Split(want, "|"), func(alt string) bool { return strings.Contains(code, alt) }) {
				t.Errorf("%s, event %d: %s %v is at %q", r.Name, e.N, m.Trace().Name(e.Node), e.Msg, code)
			}
		}
		if len(seen) < 2 {
			t.Errorf("%s: checked only %v, want at least two kinds of line", r.Name, seen)
		}
	}
}

// The listing includes the functions that a recipe uses from another file, and no others.
func TestListingIncludesLoadedFunctions(t *testing.T) {
	r, _ := recipe.Find("queue-marked")
	var defs []string
	for _, l := range r.Listing() {
		if l.Number == 0 || strings.HasPrefix(l.Code, "def ") {
			defs = append(defs, l.Code+l.Comment)
		}
	}
	want := "queue-marked.star, def acquire(my):, def find_or_create(mark):, def find(mark):, def give_up(my):, queue.star, def wait_for_turn(my):, def release(my):, def give_up(my):"
	if got := strings.Join(defs, ", "); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// The diff goes from the faulty recipe to its fix, whichever of the two is running.
func TestSourceDiffShowsFix(t *testing.T) {
	for _, fixed := range []string{"true", "false"} {
		p := pane.NewSource()
		m := uitest.At(uitest.Record(t, "redis-delete", "fixed", fixed), 3)
		if !p.Key(m, "d") {
			t.Fatal("no diff is available")
		}
		checkContains(t, p, m, 100, 40, "redis-naive and its fix, redis", "-     delete(my.lock)", "+     if not give_up(my):", "  def release(my):")
	}
	if m := uitest.At(uitest.Record(t, "queue"), 3); pane.NewSource().Key(m, "d") {
		t.Error("a diff is available for a correct lock")
	}
}

// At the sizes that an 80x24 window leaves, the main lessons show acquire from its first line until a client releases.
func TestSourceKeepsAcquireInView(t *testing.T) {
	for _, lesson := range []string{"herd", "queue", "crash-persistent", "crash-ephemeral", "session-expiry", "redis-failover"} {
		rec := uitest.Record(t, lesson)
		for _, language := range i18n.Languages() {
			restore := i18n.Use(language)
			for h := 13; h <= 16; h++ {
				p := pane.NewSource()
				for step := range rec.Steps() {
					m := uitest.At(rec, step)
					view := uitest.Text(p.View(m, 78, h))
					isReleasing := slices.ContainsFunc(m.State().Procs, func(p trace.Proc) bool { return p.Phase == trace.Releasing })
					if !isReleasing && !strings.Contains(view, "def acquire(") {
						t.Errorf("%s, step %d, %d lines: acquire is out of view:\n%s", lesson, step, h, view)
					}
					if _, active, _ := p.Positions(m); active >= 0 && !strings.Contains(view, "▸") {
						t.Errorf("%s, step %d, %d lines: no client is in view:\n%s", lesson, step, h, view)
					}
				}
			}
			restore()
		}
	}
}

func TestSourcePutsCommentsBesideOrAbove(t *testing.T) {
	view := uitest.Text(pane.NewSource().View(uitest.At(uitest.Record(t, "queue"), 4), 78, 15))
	var rows []string
	for row := range strings.Lines(view) {
		rows = append(rows, strings.TrimSpace(row))
	}
	for _, want := range []string{
		"def acquire(my):\n# the server appends a sequence number\nmy.place = create(",
		"if departure:  # false if the znode is already deleted\n",
	} {
		if !strings.Contains(strings.Join(rows, "\n"), want) {
			t.Errorf("missing %q in:\n%s", want, view)
		}
	}
}
