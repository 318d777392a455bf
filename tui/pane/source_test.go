package pane_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/pane"
	"lockstep/tui/uitest"
)

// contest is a scenario in which three processes want any lock, and have to wait for it.
const contest = `title: contest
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

// asks is what the line has on which a process makes a request.
var asks = map[string]string{
	"create": "create", "get_children": "children(", "exists": "watch(|exists(", "delete": "delete", "sync": "sync()", "SET": "set,|m.set(", "PEXPIRE": "expire(",
	"DEL": "delete(", "INCR": "incr(", "WAIT": "replicated,", "EVAL": "eval,|eval(", "SUBSCRIBE": "subscribe|eval,", /* anew, with its next request */
	"UNSUBSCRIBE": "", // by itself, when the acquire has ended
	"INSERT":      "INSERT|TAKE", "UPDATE": "UPDATE", "DELETE": "DELETE", "BEGIN": "BEGIN", "ROLLBACK": "ROLLBACK",
}

// Whoever has asked for something and waits for the answer is at the line that asks for that, and whoever waits for
// something else at one that waits, in every recipe.
func TestEveryProcessIsAtItsLine(t *testing.T) {
	for _, r := range lock.Recipes() {
		rec := record(t, fmt.Sprintf(contest, r.Name))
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
			does := ""
			switch {
			case e.Kind == trace.Send && e.Msg.Class == trace.Request:
				does = asks[e.Msg.Op.String()]
			case e.Kind == trace.Wait:
				does = "wait("
			default:
				continue
			}
			p := m.State().Procs[e.Node]
			if p.Phase != trace.Acquiring && p.Phase != trace.Releasing {
				continue
			}
			code := strings.ReplaceAll(pane.At(m)[e.Node], "pause(", "wait(")
			if seen[does] = true; code == "" || !slices.ContainsFunc(strings.Split(does, "|"), func(one string) bool { return strings.Contains(code, one) }) {
				t.Errorf("%s, event %d: %s %v is at %q", r.Name, e.N, m.Trace().Name(e.Node), e.Msg, code)
			}
		}
		if len(seen) < 2 {
			t.Errorf("%s: only %v was done", r.Name, seen)
		}
	}
}

// Of what a recipe takes from another file, what it runs through is read with it, and nothing else.
func TestListingOfMarkedQueue(t *testing.T) {
	r, _ := lock.Find("queue-marked")
	var defs []string
	for _, l := range r.Listing() {
		if l.Number == 0 || strings.HasPrefix(l.Code, "def ") {
			defs = append(defs, l.Code+l.Comment)
		}
	}
	want := "queue-marked.star, def acquire(my):, def find_or_create(mark):, def find(mark):, def give_up(my):, queue.star, def wait_for_turn(my):, def release(my):, def give_up(my):"
	if got := strings.Join(defs, ", "); got != want {
		t.Errorf("got %s", got)
	}
}

// Of a faulty recipe the pane shows what its repair takes away and adds, whichever of the two runs.
func TestWhatARepairChanges(t *testing.T) {
	for _, fixed := range []string{"true", "false"} {
		p := pane.NewSource()
		m := uitest.At(uitest.Record(t, "redis-delete", "fixed", fixed), 3)
		if !p.Key(m, "d") {
			t.Fatal("there is no repair")
		}
		contains(t, p, m, 100, 40, "redis-naive and its fix, redis", "-     delete(my.lock)", "+     if not give_up(my):", "  def release(my):")
	}
	if m := uitest.At(uitest.Record(t, "queue"), 3); pane.NewSource().Key(m, "d") {
		t.Error("a sound lock has a repair")
	}
}
