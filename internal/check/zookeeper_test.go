package check

import (
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

// zooKeeperBases returns recipes for TestEnginesAgreeOnGeneratedRecipes that use versions, multi, sessions and the connection state.
func zooKeeperBases(t *testing.T) (bases []*recipe.Recipe) {
	for _, file := range []string{"ports/kafka-controller", "ports/hadoop-elector", "ports/curator-latch", "ports/kazoo-lock",
		"zookeeper/compare-and-set", "zookeeper/parents", "../../../lock/recipes/standby-owner"} {
		bases = append(bases, readBase(t, file))
	}
	return bases
}

func init() {
	mutations = append(mutations, rewrites(
		`, (version = )?(\w+\.)?version\)`, ")", `\.version\b`, ".cversion", `\.version\b`, ".numChildren", `\.check\([^)]*\)`, "",
		`session_id\(\)`, "0", `\.ephemeralOwner == session_id\(\)`, ".mzxid > 0", `== session_id`, ">= session_id", `"BadVersion"`, `"NoNode"`,
		`\bRECONNECTED`, "SUSPENDED", `\bRECONNECTED`, "LOST", `"DELETED"`, `"CHANGED"`, `, parents = \w+`, "", `, value = my\.name`, "",
		`(ephemeral|sequence) = True`, "$1 = False", `\bretry\b`, "attempt",
	)...)
}

// Each recipe bypasses a correct lock under a condition that depends on one detail of ZooKeeper. Without random runs,
// the search must find the violation or be inconclusive.
func TestSearchModelsZooKeeperDetails(t *testing.T) {
	const recipe = `
def acquire(my):
    if CONDITION:
        return
    while not retry(create, "x", EPHEMERAL) and not own():
        w = retry(watch, "x")
        if w and wait(w).type != "DELETED":
            return
    HOLDING
def own():
    stat = retry(exists, "x")
    return stat and stat.ephemeralOwner == session_id()
def release(my):
    retry(lambda: own() and delete("x"))
write = set
`
	const rewrite, createAndDelete = `set(my.lock, "")`, `delete(create("y", PERSISTENT))`
	for _, c := range []struct {
		condition, holding string
		faults             Budget
		want               Status
	}{
		{"False", "pass", Budget{LostConnection: 1}, Pass},
		{"False", "pass", Budget{Restart: 1}, Pass},
		// An offline client sees a znode that was deleted and created again as changed.
		{"False", "pass", Budget{LostConnection: 1, Restart: 1}, Fail},
		{"False", `set("x", "")`, Budget{}, Fail},
		{"False", `transaction().set_data("x", "").commit()`, Budget{}, Fail},
		{"False", `catch("NoNode", transaction().set_data("x", "").delete("y").commit)`, Budget{}, Pass},
		{`not catch("BadVersion", transaction().check(my.lock, 0).commit)`, rewrite, Budget{}, Fail},
		{`not catch("BadVersion", set, my.lock, "", 0)`, "pass", Budget{}, Fail},
		{`catch("BadVersion", write, my.lock, "", 99)`, rewrite, Budget{}, Inconclusive},
		{`exists(my.lock).mzxid != exists(my.lock).mzxid`, rewrite, Budget{}, Fail},
		{`exists(my.lock).pzxid != exists(my.lock).pzxid`, createAndDelete, Budget{}, Fail},
		{`watch(my.lock).stat.cversion == 3`, createAndDelete, Budget{}, Fail},
		{`exists(my.lock).numChildren == 2`, createAndDelete, Budget{}, Fail},
		{`exists(my.lock).dataLength`, `set(my.lock, "v")`, Budget{}, Fail},
		{`exists(my.lock).mtime > exists(my.lock).ctime`, rewrite, Budget{}, Inconclusive},
		{`get(my.lock, stat = True) != get(my.lock, stat = True)`, rewrite, Budget{}, Inconclusive},
		{`(exists("x") or exists("/")).ephemeralOwner > session_id()`, "pass", Budget{}, Fail},
		{`pause(10) or state() == SUSPENDED`, "pass", Budget{}, Pass},
		{`pause(10) or state() == SUSPENDED`, "pass", Budget{LostConnection: 1}, Fail},
		{`pause(10) or state() == RECONNECTED`, "pass", Budget{LostConnection: 1}, Fail},
		{`wait(watch_state(RECONNECTED), timeout = 10)`, "pass", Budget{LostConnection: 1}, Fail},
	} {
		p, err := recipePlan(strings.NewReplacer("CONDITION", c.condition, "HOLDING", c.holding).Replace(recipe), 2)
		if err != nil {
			t.Fatal(err)
		}
		out := mustCheck(t, p, Workload{}, Options{Runs: -1, Budget: c.faults})
		if out.Status() != c.want || c.want == Fail && out.Mistake.Kind != TooManyHolders {
			t.Errorf("%s, %s: want %s, got %s", c.condition, c.holding, c.want, out.Verdict(p))
		}
	}
}
