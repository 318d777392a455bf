package libraries

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sync/errgroup"

	"lockstep/internal/repotest/tier"
	"lockstep/trace/fault"
)

var update = flag.Bool("update", false, "regenerate docs/libraries.md and testdata/results.md")

// A library is a lock implementation covered by the generated page. Its name lists the versions of Debian 12 and 13, so
// whichever is installed must give the stored results.
type library struct {
	name           string
	checkInstalled func() error // returns an error if the library is not installed
	setup          func(*testing.T) (play func(injection) *trial)
	parallelism    int // number of concurrent trials, for a library that runs in real time
}

// The generated files are a summary for the manual, and the outcome of every trial with the traces of the failures.
const (
	summaryFile = "../../../docs/libraries.md"
	resultsFile = "testdata/results.md"
)

// TestLibrariesDocIsUpToDate checks that the generated files match the results of the trials. The results of libraries that are not
// installed are left unchanged.
func TestLibrariesDocIsUpToDate(t *testing.T) {
	page := preface + "| library |"
	for _, c := range columns {
		page += " " + c.title + " |"
	}
	page += "\n| --- |" + strings.Repeat(" --- |", len(columns)) + "\n"
	libraries := []library{goZookeeper, goReconnecting, kazoo, curator}
	rows, sections := make([]string, len(libraries)), make([]string, len(libraries))
	summary, results := readFile(t, summaryFile), readFile(t, resultsFile)
	t.Run("libraries", func(t *testing.T) {
		for i, l := range libraries {
			rows[i], sections[i] = l.extract(summary, results)
			t.Run(l.name, func(t *testing.T) {
				t.Parallel()
				l.require(t)
				previous := sections[i]
				rows[i], sections[i] = l.report(t)
				if l.parallelism > 0 && !*update {
					sections[i] = withTraces(sections[i], previous)
				}
			})
		}
	})
	page += strings.Join(rows, "") + legend
	for _, title := range []string{"The lock to copy", "After a session expires", fencingTitle, "Using go-zookeeper's lock"} {
		page += editedSection(t, title)
	}
	checkGolden(t, summaryFile, page)
	checkGolden(t, resultsFile, resultsPreface+strings.Join(sections, ""))
}

const fencingTitle = "Get a fencing token"

// editedSection returns a section of the manual that, unlike the rest of its page, is edited in place.
func editedSection(t *testing.T, title string) string {
	t.Helper()
	heading := "\n## " + title + "\n"
	_, after, found := strings.Cut(readFile(t, summaryFile), heading)
	if !found {
		t.Fatalf("%s lacks the heading %q", summaryFile, heading)
	}
	body, _, _ := strings.Cut(after, "\n## ")
	return heading + body
}

func readFile(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// checkGolden fails unless file contains want. With -update, it rewrites the file instead.
func checkGolden(t *testing.T, file, want string) {
	t.Helper()
	if *update {
		if err := os.WriteFile(file, []byte(want), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if got := readFile(t, file); got != want {
		same := 0
		for same < min(len(got), len(want)) && got[same] == want[same] {
			same++
		}
		t.Errorf("%s:%d is out of date; run make generate. The new text continues:\n%.500s",
			file, 1+strings.Count(want[:same], "\n"), want[1+strings.LastIndex(want[:same], "\n"):])
	}
}

// withTraces returns section with its traces replaced by those of previous, if it has any. For a library that runs in
// real time, the order of the two clients' messages can vary between runs.
func withTraces(section, previous string) string {
	const begin = "```text"
	table, _, _ := strings.Cut(section, begin)
	if _, traces, found := strings.Cut(previous, begin); found {
		return table + begin + traces
	}
	return section
}

// require calls [tier.Need] for the library.
func (l library) require(t *testing.T) {
	t.Helper()
	if l.checkInstalled != nil {
		tier.Need(t, l.name, l.checkInstalled())
	}
}

// extract returns the library's row from an existing summary, and its section from the existing results.
func (l library) extract(summary, results string) (row, section string) {
	if _, after, found := strings.Cut(summary, "\n| "+l.name+" |"); found {
		after, _, _ = strings.Cut(after, "\n")
		row = "| " + l.name + " |" + after + "\n"
	}
	if _, after, found := strings.Cut(results, "\n## "+l.name+"\n"); found {
		after, _, _ = strings.Cut(after, "\n## ")
		section = "\n## " + l.name + "\n" + after
	}
	return row, section
}

// report injects every fault at every request, and returns the library's summary row and section.
func (l library) report(t *testing.T) (row, section string) {
	runOne := l.setup(t)
	baseline := runOne(injection{})
	runs := map[injection]*trial{}
	var group errgroup.Group
	group.SetLimit(max(1, l.parallelism))
	var mu sync.Mutex
	for id := range baseline.clients {
		for n := range len(baseline.clients[id].requests) + 1 {
			for _, c := range columns {
				if inj := (injection{c.kind, id, n}); n > 0 || c.kind != fault.DropReply { // DropReply needs a request
					group.Go(func() error {
						r := runOne(inj)
						mu.Lock()
						runs[inj] = r
						mu.Unlock()
						return nil
					})
				}
			}
		}
	}
	group.Wait()

	counts := make([][len(verdictText)]int, len(columns))
	var table strings.Builder
	var failures []failure
	for id := range baseline.clients {
		for n, when := range append([]string{idleLabels[id]}, baseline.clients[id].requests...) {
			fmt.Fprintf(&table, "| c%d | %s |", id+1, when)
			for i, c := range columns {
				r := runs[injection{c.kind, id, n}]
				if r == nil {
					table.WriteString(" |")
					continue
				}
				counts[i][r.verdict]++
				fmt.Fprintf(&table, " %s |", verdictText[r.verdict])
				if r.verdict >= verdictStuck {
					failures = addFailure(failures, failure{[]string{c.short}, fmt.Sprintf("c%d %s", id+1, when), r.lines()})
				}
			}
			table.WriteString("\n")
		}
	}
	row = "| " + l.name + " |"
	for _, n := range counts {
		var texts []string
		for v, n := range n {
			if n > 0 {
				texts = append(texts, fmt.Sprintf("%d %s", n, verdictText[v]))
			}
		}
		row += " " + strings.Join(texts, ", ") + " |"
	}
	section = "\n## " + l.name + "\n\n" + tableHeader + table.String()
	for _, f := range failures {
		section += fmt.Sprintf("\n<details><summary>Trace: %s (%s)</summary>\n\n```text\n%s\n```\n\n</details>\n",
			strings.ReplaceAll(f.location, "`", ""), strings.Join(f.faults, ", "), strings.Join(f.fromDivergence(baseline.lines()), "\n"))
	}
	return row + "\n", section
}

// A failure is the trace of a failed trial, with all the faults that produce that trace.
type failure struct {
	faults   []string
	location string
	lines    []string
}

func addFailure(all []failure, f failure) []failure {
	if last := len(all) - 1; last >= 0 && all[last].location == f.location && slices.Equal(withoutFault(all[last].lines), withoutFault(f.lines)) {
		all[last].faults = append(all[last].faults, f.faults...)
		return all
	}
	return append(all, f)
}

// withoutFault returns lines without the one that announces the fault.
func withoutFault(lines []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		return slices.ContainsFunc(columns, func(c column) bool { return strings.HasSuffix(line, faultText[c.kind]) })
	})
}

// fromDivergence returns the trace from the call during which it first differs from the fault-free baseline.
func (f failure) fromDivergence(baseline []string) []string {
	from := 0
	for i := 0; f.lines[i] == baseline[i]; i++ {
		if strings.Contains(f.lines[i], callText("")) {
			from = i
		}
	}
	return f.lines[from:]
}
