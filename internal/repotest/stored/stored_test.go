package stored

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// storedDirs holds a directory for each release, oldest first, with what its users can have stored. A directory
// leaves out whatever an earlier one covers.
var storedDirs = []string{
	"testdata/2f46741b/", "testdata/6f4357a9/", "testdata/704ea940/", "testdata/18805453/", "testdata/a9cd0619/", "testdata/0da75be7/",
	"testdata/bc8ddfa8/", "testdata/35e14493/", "testdata/9dae4ee3/", "testdata/25099271/", "testdata/9eaece53/",
	"testdata/bb7d26f0/",
}

// readTable returns the text of a table, or "" if the release added nothing to the tables of that name.
func readTable(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	return string(must(text, err)(t))
}

// checkTables checks the named table of each release. Each line has an input, a tab, and what the release made of that
// input. With -release, it adds the inputs that more returns to the latest table.
func checkTables(t *testing.T, name string, more func(dir string) []string, describe func(t *testing.T, dir, input string) string) {
	for i, dir := range storedDirs {
		file := dir + name
		text, number, known := readTable(t, file), 0, map[string]bool{}
		chosen := sampleRows(t, file, len(slices.Collect(strings.Lines(text))))
		for line := range strings.Lines(text) {
			input, want, _ := strings.Cut(strings.TrimSpace(line), "\t")
			known[input] = true
			number++
			if !slices.Contains(chosen, number) {
				continue
			}
			t.Run(fmt.Sprintf("%s/%d", filepath.Base(dir), number), func(t *testing.T) {
				if got := describe(t, dir, input); got != want {
					t.Errorf("%s:%d: %s\n     got %s\nreleased %s", file, number, input, got, want)
				}
			})
		}
		if !*release || i < len(storedDirs)-1 {
			continue
		}
		for _, input := range more(dir) {
			if !known[input] {
				known[input] = true
				text += input + "\t" + describe(t, dir, input) + "\n"
			}
		}
		if text != "" {
			writeFile(t, file, []byte(text))
		}
	}
	if len(recordedInputs(t, name)) == 0 {
		t.Errorf("no release has the table %s", name)
	}
}

// sampleRows returns the numbers of the rows of a table to check. Only the long tables, whose rows were drawn at random, have more
// rows than the sample. A release checks them all.
func sampleRows(t *testing.T, file string, rows int) []int {
	const sampleSize = 70
	all := tier.Range(1, rows)
	if *release {
		return all
	}
	return tier.Sample(t, sampleSize, all, file)
}

// recordedInputs returns the inputs in the named table of every release.
func recordedInputs(t *testing.T, name string) (inputs []string) {
	for _, dir := range storedDirs {
		for line := range strings.Lines(readTable(t, dir+name)) {
			input, _, _ := strings.Cut(line, "\t")
			inputs = append(inputs, input)
		}
	}
	return inputs
}

func digest(v any) string { return fmt.Sprintf("%.4x", sha256.Sum256(fmt.Append(nil, v))) }

// describeEvents identifies a run by who did what and when. It ignores prose, which may be reworded.
func describeEvents(tr *trace.Trace) string {
	var events []string
	for c, n := tr.Cursor(), 0; n < tr.Len(); n++ {
		e := c.At(n)
		events = append(events, fmt.Sprintln(int64(e.At), e.Kind, e.Node, e.Peer, e.Fault, e.By, e.Msg.Class, e.Msg.Op, e.Msg.Path, e.Msg.Err != ""))
	}
	return fmt.Sprintf("events=%d/%s", len(events), digest(events))
}

// stepEnds returns the number of events at the end of each step.
func stepEnds(r *scenarios.Recording) (ends []int) {
	for _, s := range r.Steps() {
		ends = append(ends, s.End)
	}
	return ends
}

// describeRun identifies a run and its division into steps.
func describeRun(r *scenarios.Recording) string {
	ends := stepEnds(r)
	return fmt.Sprintf("%s steps=%d/%s acquired=%s", describeEvents(r.Trace), len(ends), digest(ends), strings.Join(r.Result.Acquired, ","))
}

func openLink(t *testing.T, link string) (*scenarios.Recording, int) {
	t.Helper()
	r, step, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatalf("%s: %v", link, err)
	}
	return r, step
}

func TestReleasedLinksOpenSameStep(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	more := func(string) []string { return newLinks(recordedInputs(t, "links.tsv"), drawLinks(t)) }
	checkTables(t, "links.tsv", more, func(t *testing.T, _, link string) string {
		r, step := openLink(t, link)
		return fmt.Sprintf("step=%d %s", step, describeRun(r))
	})
}

// linkFeature matches the name of a parameter or the kind of a move.
var linkFeature = regexp.MustCompile(`,set=\w+|\+(inject|fault)\+\w+|\+(take|complete|adapt)`)

var editionField = regexp.MustCompile(`,edition=\d+`)

// newLinks returns the drawn links that use an edition of a lesson, or a parameter or kind of move in it, that no recorded or earlier
// link uses. The others would only make the tests slower.
func newLinks(recorded, drawn []string) []string {
	features := func(link string) []string {
		lesson, _, _ := strings.Cut(strings.TrimPrefix(link, "#"), ",")
		lesson += editionField.FindString(link)
		all := []string{lesson}
		for _, feature := range linkFeature.FindAllString(link, -1) {
			// The keyword decides how the run goes on after any fault, so one fault with each keyword is enough.
			if kind, ok := strings.CutPrefix(feature, "+fault"); ok {
				all = append(all, lesson+"+fault")
				feature = "+inject" + kind
			}
			all = append(all, lesson+feature)
		}
		return all
	}
	covered := map[string]bool{}
	cover := func(link string) (isNew bool) {
		before := len(covered)
		for _, feature := range features(link) {
			covered[feature] = true
		}
		return len(covered) > before
	}
	for _, link := range recorded {
		cover(link)
	}
	return slices.DeleteFunc(drawn, func(link string) bool { return !cover(link) })
}

// drawLinks returns links to every lesson: unchanged, with each parameter changed, and after a learner's moves or
// edit. The last links contain users' own scenarios.
func drawLinks(t *testing.T) (links []string) {
	for i, name := range scenarios.Names() {
		rng := rand.New(rand.NewPCG(1, uint64(i)))
		add := func(r *scenarios.Recording) {
			link := must(r.Link(rng.IntN(len(r.Steps()))))(t)
			if rng.IntN(2) == 0 {
				link, _, _ = strings.Cut(link, ",step=") // opens at the last move
			}
			links = append(links, link)
		}
		latest := editionLink(name, scenarios.LatestEdition(name))
		base, _ := openLink(t, latest)
		variants := append(paramVariants(t, base.Plan.Scenario), base)
		for _, r := range variants {
			add(r)
		}
		for _, m := range drawFaults(t, rng, base) {
			add(must(base.Branch(t.Context(), m, nil))(t))
		}
		for range 2 {
			r := variants[rng.IntN(len(variants))]
			for range 2 + rng.IntN(2) {
				r = drawBranch(t, rng, r)
			}
			add(r)
		}
		if solution := base.Plan.Repair(); solution != nil && i%4 == 0 { // these links are long
			edited, _, err := base.WithPlan(t.Context(), must(base.Plan.WithScript("mine.star", solution.Inlined()))(t), nil)
			add(must(edited, err)(t))
		}
		links = append(links, "#"+latest+",seed=7,step=2")
	}
	rng := rand.New(rand.NewPCG(2, 1))
	for _, file := range must(filepath.Glob(usersDir + "/*.yaml"))(t) {
		links = append(links, must(drawBranch(t, rng, recordFile(t, file)).Link(2))(t))
	}
	return links
}

// paramVariants runs a lesson with each listed value or bound of a parameter, other than the default.
func paramVariants(t *testing.T, s *scenarios.Scenario) (runs []*scenarios.Recording) {
	for _, p := range s.Params {
		values := p.Choices()
		if p.Name == "n" {
			p.Max = min(p.Max.(int), 8)
		}
		if len(values) == 0 && p.Min != nil && p.Max != nil {
			values = []string{fmt.Sprint(p.Min), fmt.Sprint(p.Max)}
		}
		for _, v := range values {
			plan, err := s.Bind(map[string]string{p.Name: v}) // a value can conflict with another default
			if err == nil && v != fmt.Sprint(p.Default) {
				runs = append(runs, must(scenarios.Record(t.Context(), plan, 0, nil, nil))(t))
			}
		}
	}
	return runs
}

// drawFaults returns one move for each kind of fault that the menu offers at any step of r.
func drawFaults(t *testing.T, rng *rand.Rand, r *scenarios.Recording) (moves []scenarios.Move) {
	offered := map[fault.Kind][]scenarios.Move{}
	for _, step := range r.Steps() {
		for _, o := range must(r.OptionsAt(t.Context(), step.End))(t).Faults() {
			offered[o.Move.Fault.Kind] = append(offered[o.Move.Fault.Kind], o.Move)
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(offered)) {
		moves = append(moves, offered[kind][rng.IntN(len(offered[kind]))])
	}
	return moves
}

// drawBranch adds a fault or a reordering after the last move of r.
func drawBranch(t *testing.T, rng *rand.Rand, r *scenarios.Recording) *scenarios.Recording {
	steps := r.Steps()
	if len(r.Moves) > 0 {
		steps = steps[r.StepOf(r.Moves[len(r.Moves)-1].At):]
	}
	options := must(r.OptionsAt(t.Context(), steps[rng.IntN(len(steps))].End))(t)
	offered := options.Faults()
	if len(options.Picks) > 0 && rng.IntN(4) == 0 {
		offered = options.Picks
	}
	if len(offered) == 0 {
		return r
	}
	return must(r.Branch(t.Context(), offered[rng.IntN(len(offered))].Move, nil))(t)
}

// Each release's archive has traces of lessons after a learner's moves, and of shell sessions.
func TestReleasedTracesKeepSteps(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	archives := map[string]fs.FS{}
	for _, dir := range storedDirs {
		archives[dir] = openArchive(t, filepath.Base(dir)+"/traces")
	}
	list := func(dir string) []string { return must(fs.Glob(archives[dir], "*.trace"))(t) }
	checkTables(t, "traces.tsv", list, func(t *testing.T, dir, name string) string {
		r := must(scenarios.OpenTrace(must(archives[dir].Open(name))(t)))(t)
		if r.IsShell() {
			return describeSession(t, r)
		}
		if !r.Real() {
			must(r.OptionsAt(t.Context(), r.Trace.Len()))(t) // replays the run, as a branch does
		}
		return describeRun(r)
	})
}

// describeSession continues a saved session in a new shell, and identifies its run and the output of zkCli.
func describeSession(t *testing.T, r *scenarios.Recording) string {
	shell := must(scenarios.NewShell(t.Context()))(t)
	defer shell.Close()
	if err := shell.Load(t.Context(), r); err != nil {
		t.Fatal(err)
	}
	var output []string
	for _, entry := range shell.Entries() {
		for _, line := range entry.Lines {
			if line.Kind == scenarios.ShellOutput {
				output = append(output, line.Client+": "+line.String())
			}
		}
	}
	return fmt.Sprintf("%s continued: %s output=%d/%s", describeRun(r), describeEvents(shell.Trace()), len(output), digest(output))
}

func TestReleasedShellLinks(t *testing.T) {
	t.Parallel()
	typeSessions := func(dir string) (links []string) {
		for _, file := range must(filepath.Glob(dir + "sessions/*.txt"))(t) {
			shell := must(scenarios.NewShell(t.Context()))(t)
			for line := range strings.Lines(string(must(os.ReadFile(file))(t))) {
				must(shell.Execute(t.Context(), strings.TrimSpace(line)))(t)
			}
			links = append(links, must(must(shell.Recording(t.Context()))(t).Link(2))(t))
			shell.Close()
		}
		return links
	}
	checkTables(t, "shell-links.tsv", typeSessions, func(t *testing.T, _, link string) string {
		r, step := openLink(t, link)
		return fmt.Sprintf("step=%d %s", step, describeSession(t, r))
	})
}

// A task file must load, and each command of its solution must complete the same steps.
func TestReleasedTaskFiles(t *testing.T) {
	t.Parallel()
	list := func(dir string) []string { return must(fs.Glob(os.DirFS(dir), "tasks/*.yaml"))(t) }
	checkTables(t, "tasks.tsv", list, func(t *testing.T, dir, name string) string {
		task := must(scenarios.FindTask(t.Context(), dir+name))(t)
		shell := must(scenarios.NewTaskShell(t.Context(), task))(t)
		defer shell.Close()
		var steps []int
		for _, command := range task.Solution {
			must(shell.Execute(t.Context(), command))(t)
			steps = append(steps, shell.Progress().Steps)
		}
		return fmt.Sprintf("par=%d solved=%v steps=%v %s", task.Par, shell.Progress().Solved, steps, describeEvents(shell.Trace()))
	})
}

func TestReleasedChallengeLinks(t *testing.T) {
	t.Parallel()
	games := map[string]*check.Game{}
	play := func(t *testing.T, link string) *check.Position {
		c, moves, err := catalog.OpenChallenge(link)
		if err != nil {
			t.Fatal(err)
		}
		if games[c.Name] == nil {
			games[c.Name] = must(check.NewGame(t.Context(), c))(t)
		}
		return must(games[c.Name].Play(t.Context(), moves))(t)
	}
	// The first game of each challenge follows the hints to a win. The others make random moves.
	playGames := func(string) (links []string) {
		rng := rand.New(rand.NewPCG(1, 1))
		for _, name := range catalog.ChallengeNames() {
			c := must(catalog.FindChallenge(name))(t)
			for _, length := range []int{100, 3, 6, 9} {
				var moves []string
				for p := play(t, name); len(p.Choices) > 0 && len(moves) < length; p = play(t, c.Link("", moves)) {
					move := p.Best
					if length < 100 {
						move = p.Choices[rng.IntN(len(p.Choices))].ID
					}
					moves = append(moves, move)
				}
				links = append(links, c.Link("https://example.org/locks", moves))
			}
		}
		recorded := recordedInputs(t, "challenge-links.tsv")
		return slices.DeleteFunc(links, func(link string) bool { return slices.Contains(recorded, link) })
	}
	checkTables(t, "challenge-links.tsv", playGames, func(t *testing.T, _, link string) string {
		p := play(t, link)
		return fmt.Sprintf("moves=%d outlook=%s %s", len(p.Moves), p.Outlook, describeEvents(p.Trace))
	})
}

// A real run cannot be replayed, so it shows its clients' lines only while the digest of its bundled recipe stays the same.
func TestReleasedRealTracesKeepTheirLines(t *testing.T) {
	for _, name := range []string{"real-queue.trace", "real-herd.trace"} {
		if openStored(t, "testdata/25099271/", name).StaleLines {
			t.Errorf("%s has lost its line numbers", name)
		}
	}
}
