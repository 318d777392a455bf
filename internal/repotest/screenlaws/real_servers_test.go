package screenlaws

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/backend"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/testserver"
	"lockstep/scenarios"
)

var (
	recordAll = flag.Bool("screenlaws.all", false, "record every lesson and what-if that runs on real servers")
	saveDir   = flag.String("screenlaws.save", "", "save the recorded runs in this `directory`")
)

func TestLessonsOnRealServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	names := []string{"herd", "children"} // they have the most notifications, and no waits
	if *recordAll {
		testserver.NeedRedis(t)
		names = scenarios.Names()
	}
	target := newTarget(t)
	for _, name := range names {
		plan := fixture.LessonPlan(t, name)
		delaysAccount := name == "last-check"               // a backend refuses that only once it has started
		if target.CheckPlan(plan) != nil || delaysAccount { // package agreement tests which lessons the target refuses
			continue
		}
		t.Run(name, func(t *testing.T) {
			run, stop, err := target.Follow(t.Context(), plan, 1)
			if err != nil {
				t.Fatal(err)
			}
			defer stop()
			<-run.Done()
			rec, _, err := run.Look()
			if err != nil {
				t.Fatal(err)
			}
			checkRecorded(t, rec)
		})
	}
}

func TestWhatIfsOnRealServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	whatIfs := readWhatIfs(t)
	if *recordAll {
		testserver.NeedRedis(t)
	} else {
		whatIfs = whatIfs[:1]
	}
	for _, w := range whatIfs {
		t.Run(w.name, func(t *testing.T) {
			simulated, _, err := scenarios.OpenLink(t.Context(), w.link, nil)
			if err != nil {
				t.Fatal(err)
			}
			rec, err := newTarget(t).Confirm(t.Context(), simulated)
			if err != nil {
				t.Fatal(err)
			}
			checkRecorded(t, rec)
		})
	}
}

type whatIf struct{ name, link string }

var fileNames = strings.NewReplacer(", ", "-", ": ", "-", " ", "-", "'", "")

func readWhatIfs(t *testing.T) (all []whatIf) {
	data, err := os.ReadFile("../../backend/realclock/testdata/what-ifs.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		if fields := strings.Split(line, "\t"); !strings.HasPrefix(line, "#") {
			all = append(all, whatIf{fileNames.Replace(fields[0]), fields[1]})
		}
	}
	return all
}

func newTarget(t *testing.T) *backend.Target {
	target, err := backend.Parse("real")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(target.Close)
	return target
}

// checkRecorded checks the laws on a new run. It saves the run first, because a failure may not recur.
func checkRecorded(t *testing.T, rec *scenarios.Recording) {
	if *saveDir != "" {
		var saved bytes.Buffer
		if err := rec.SaveTrace(&saved); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(*saveDir, filepath.Base(t.Name())+".trace"), saved.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	checkLaws(t, rec)
}
