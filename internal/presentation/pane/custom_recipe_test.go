package pane_test

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// recordRecipe records a scenario with the given client names, inline recipe and script. Clients release the lock only
// when the script tells them to.
func recordRecipe(t *testing.T, names, recipe, script string) *scenarios.Recording {
	t.Helper()
	recipe = strings.ReplaceAll(strings.TrimRight(recipe, "\n\t"), "\n", "\n  ") // indent as a YAML block
	s, err := scenarios.Parse("any.yaml", []byte("title: any\nchapter: any\ngoal: any\nprocesses: ["+names+"]\nlock: |"+recipe+"\nscript:\n"+script))
	if err != nil {
		t.Fatal(err)
	}
	return uitest.RecordScenario(t, s)
}

// queueRecipe is the code shared by the test recipes. Each recipe adds a function, predecessor, that returns the znode
// to wait for, if any.
const queueRecipe = `
def acquire(my):
    my.node = create(my.name + "-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = by_number(children(), "")
        blocker = predecessor(my, list(queue), queue.index(my.node))
        if not blocker:
            return "no znode blocks it"
        wait(watch(blocker))

def release(my):
    delete(my.node)
`

const startAllScript = "  - repeat: 3\n    do:\n      - start: next\n      - until: settled\n"

func TestCustomSemaphoreRecipe(t *testing.T) {
	r := recordRecipe(t, "c1, c2, c3", queueRecipe+`
places = 2
def share(my):
    return 1
def predecessor(my, queue, at):
    return queue[at - 2] if at > 1 else None
`, startAllScript+"  - release: c1\n  - until: c3 holds\n")
	if v := r.Result.Violations; len(v) > 0 || r.Result.MaxHolders != 2 {
		t.Errorf("max holders = %d, violations = %v", r.Result.MaxHolders, v)
	}
	m := firstBeat(t, r, func(m *pane.Moment) bool { return m.State().Procs[2].Waits() })
	checkContains(t, pane.NewQueue(), m, 70, 6, "● c1  c1-0  holder", "● c2  c2-1  holder", "○ c3  c3-2  waits for c1")
	for _, text := range []string{uitest.Text(pane.NewQueue().View(m, 70, 6)), uitest.Text(pane.NewLanes().View(m, 80, 20)), m.Narrator.Explain(m.Cursor, 0)} {
		if strings.Contains(text, "!") || strings.Contains(text, "mutual exclusion") {
			t.Errorf("two holders of two permits are reported as a violation:\n%s", text)
		}
	}
}

func TestCustomReadWriteRecipe(t *testing.T) {
	r := recordRecipe(t, "ra, rb, w", queueRecipe+`
places = 1000
def share(my):
    return 1 if my.name[0] == "r" else 0    # a writer takes all permits
def predecessor(my, queue, at):
    for name in reversed(queue[:at]):
        if name[0] == "w" or my.name[0] == "w":
            return name
`, startAllScript+"  - release: ra\n  - until: settled\n  - release: rb\n  - until: w holds\n")
	if v := r.Result.Violations; len(v) > 0 || r.Result.MaxHolders != 2 {
		t.Errorf("max holders = %d, violations = %v", r.Result.MaxHolders, v)
	}
	m := firstBeat(t, r, func(m *pane.Moment) bool { return m.State().Procs[2].Waits() })
	checkContains(t, pane.NewQueue(), m, 70, 6, "● ra  ra-0  holder", "● rb  rb-1  holder", "○ w   w-2   waits for rb")
}

// This recipe does not check whether the watched znode exists, so it waits forever if the znode was already deleted.
// The panes must describe what happened, not what a correct recipe would do.
func TestCustomRecipeMissesDeletion(t *testing.T) {
	r := recordRecipe(t, "c1, c2", queueRecipe+`
def predecessor(my, queue, at):
    if at > 0:
        pause(1000)                         # long enough for the predecessor to be deleted
        return queue[at - 1]
`, "  - start: c1\n  - until: c1 holds\n  - start: c2\n  - wait: 500ms\n  - release: c1\n  - until: ended\n")
	if len(r.Result.Waiting) != 1 {
		t.Fatalf("waiting at the end: %v, want one client", r.Result.Waiting)
	}
	m := uitest.At(r, len(r.Beats))
	checkContains(t, pane.NewQueue(), m, 60, 4, "c2  c2-1  watches a znode that does not exist")
	if why := m.Narrator.Explain(m.Cursor, r.Beats[len(r.Beats)-1]); !strings.Contains(why, "a znode that does not exist") {
		t.Errorf("explanation of the stuck waiter: %s", why)
	}
	answered := afterEvent(t, r, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Msg.Class == trace.Reply && e.Msg.Op == trace.Exists
	})
	why := answered.Narrator.Explain(answered.Cursor, answered.N()-1)
	if !strings.Contains(why, "waits anyway") || strings.Contains(why, "getChildren again") {
		t.Errorf("unexpected explanation: %s", why)
	}
}
