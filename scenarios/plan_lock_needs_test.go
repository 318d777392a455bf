package scenarios

import (
	"bytes"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/lock"
	"lockstep/trace/fault"
)

func recordDefaults(t *testing.T, s *Scenario, err error) *Recording {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := Record(t.Context(), p, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

// The commands that take a lock's name share its default scenario, and "new" writes a copy of it.
func TestEveryBundledLockRunsWithoutItsLesson(t *testing.T) {
	const deadlocksByDesign = "readwrite-any"
	hosts := map[recipe.Service]string{
		recipe.ZooKeeper:    "queue",
		recipe.Redis:        "redis",
		recipe.RedisMasters: "redlock",
		recipe.Database:     "table",
	}
	files, err := fs.ReadDir(lock.Recipes, "recipes")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(file.Name(), ".star")
		r, err := readBundled(name)
		if err != nil {
			t.Fatal(err)
		}
		if !r.IsLock() {
			continue
		}
		t.Run(name, func(t *testing.T) {
			wantAcquired := func(how string, rec *Recording) {
				want := len(rec.Plan.Processes)
				if name == deadlocksByDesign {
					want = 1
				}
				if got := rec.Result.Acquired; rec.Stopped != nil || len(got) < want {
					t.Errorf("%s: %v acquired the lock, want %d clients; error: %v", how, got, want, rec.Stopped)
				}
			}
			s, err := parseDefaultScenario(name, defaultScenarioSource(r, name+".star"), newRecipeFiles("", nil))
			wantAcquired("in its default scenario", recordDefaults(t, s, err))

			s, err = ForLock(hosts[r.On])
			other, err := recordDefaults(t, s, err).WithOtherLock(t.Context(), name, nil)
			if err != nil {
				t.Fatal(err)
			}
			wantAcquired("as another lock", other)
		})
	}
}

func TestSavedRunsKeepTheirReplicas(t *testing.T) {
	s, err := Lesson("redis-lock")
	rec, err := recordDefaults(t, s, err).WithOtherLock(t.Context(), "redis-wait", nil)
	if err != nil {
		t.Fatal(err)
	}
	link, err := rec.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	for link, want := range map[string][]string{
		link: {"r1", "r2", "r3"},
		strings.Replace(link, ",servers=adapted", "", 1): {"redis"}, // as earlier releases wrote it
	} {
		l, err := parseLink(link)
		if err != nil {
			t.Fatal(err)
		}
		linked, err := l.replay(t.Context(), nil)
		if err != nil {
			t.Fatal(err)
		}
		var file bytes.Buffer
		if err := linked.SaveTrace(&file); err != nil {
			t.Fatal(err)
		}
		saved, err := OpenTrace(&file)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(linked.Plan.Servers, want) || !slices.Equal(saved.Plan.Servers, want) {
			t.Errorf("%s has the servers %v, and its trace %v; want %v", link, linked.Plan.Servers, saved.Plan.Servers, want)
		}
	}
}

func TestFaultsFollowTheRenamedMaster(t *testing.T) {
	s, err := ForLock("redis")
	rec, err := recordDefaults(t, s, err).Branch(t.Context(), FaultAt(20, FaultMove, fault.Fault{Kind: fault.Crash, Node: "redis"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err = rec.WithOtherLock(t.Context(), "redis-wait", nil)
	if err != nil {
		t.Fatal(err)
	}
	if len(rec.Moves) == 0 || rec.Moves[0].Fault.Node != "r1" {
		t.Errorf("got the moves %v, want a crash of r1; skipped: %v", rec.Moves, rec.LeftOut)
	}
}
