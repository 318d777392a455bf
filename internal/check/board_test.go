package check

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/course/board"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// checkBoard compares the board of a finding with sources that package board does not use for the same fact: sentences
// with the raw events, lines with the trace's positions, and timers with the counterexample's script.
func checkBoard(t *testing.T, f *Counterexample) {
	t.Helper()
	b, tr := f.Board(), f.Run.Trace
	var problems []string
	report := func(format string, args ...any) { problems = append(problems, fmt.Sprintf(format, args...)) }
	o := &logOracle{Cursor: tr.Cursor(), plan: f.Run.Plan, positions: map[int]trace.SourcePos{}}
	next, all, complete := 0, "", true
	for i, entry := range b.Log {
		if entry.From != next || entry.To < entry.From {
			report("entry %d has the events [%d, %d), but the one before ends at %d", i+1, entry.From, entry.To, next)
		}
		next, all, complete = entry.To, all+entry.Text+"\n", complete && entry.Omitted == 0
		for _, problem := range o.check(entry) {
			report("entry %d: %s", i+1, problem)
		}
	}
	if len(b.Log) > 0 && next != tr.Len() || len(b.Log) > 70 {
		report("%d entries cover %d of %d events", len(b.Log), next, tr.Len())
	}
	announcement := lastEvent(tr, func(_ *trace.Cursor, e *trace.Event) bool { return e.Text == msg.English().T("run.cycle") })
	if cycle := f.locateCycle(); cycle != announcement {
		report("the cycle starts at event %d, but event %d announces it", cycle, announcement)
	}
	for _, who := range f.Run.Plan.Processes {
		fired := recipeTimers(f.Run.Plan, who)
		told := len(regexp.MustCompile(who+`'s (wait times out|pause of .* ends)`).FindAllString(all, -1))
		if complete && !hasTimedJob(f.Run.Plan, who) && fired >= 0 && told != fired {
			report("the script fires %d timers of %s, but the log has %d", fired, who, told)
		}
	}
	maxWords := 40
	if b.Diagnosis != nil { // the reason always has the cause, and quotes its line
		maxWords = 55 + len(strings.Fields(b.Diagnosis.Source.Code))
	}
	if reason := b.Reason(); len(strings.Fields(reason)) > maxWords || strings.HasPrefix(b.Headline, "In this run") {
		report("want a specific reason of at most %d words", maxWords)
	}
	if !b.HeadlineIsError && strings.Contains(b.Headline, " hold the lock") { // an error may have any text
		for _, who := range regexp.MustCompile(`\bc\d+\b`).FindAllString(b.Headline, -1) {
			if !slices.Contains(b.Holders(b.Breaking), who) {
				report("%s does not hold the lock after the breaking move", who)
			}
		}
	}
	if problems != nil {
		t.Errorf("%s\n%s\n%s\n%s", strings.Join(problems, "\n"), b.Reason(), all, f.Run.Plan.Recipe.Sources[0].Text)
	}
}

// recipeTimers returns the number of a client's timers that the script fires, or -1 if timers may also fire by themselves.
func recipeTimers(p *scenarios.Plan, who string) (n int) {
	for _, s := range p.Script {
		switch {
		case s.Kind == scenarios.Wait, s.Kind == scenarios.Until, s.Kind == scenarios.Take && s.Pick.Node == who && s.Pick.From == "":
			return -1
		case s.Kind == scenarios.Fire && s.Pick.Node == who && s.Text == "":
			n++
		}
	}
	return n
}

func hasTimedJob(p *scenarios.Plan, who string) bool {
	return anyTask(p.Job(who), func(t scenarios.JobTask) bool { return t.For > 0 })
}

// A logOracle reads a trace entry by entry.
type logOracle struct {
	*trace.Cursor
	plan      *scenarios.Plan
	positions map[int]trace.SourcePos // the client's position at each Send event
}

// claims matches the sentences that only an event can justify.
var claims = regexp.MustCompile(`\w+ (creates|deletes|cannot|finds|watches|reads|writes|lists|sends|acquires|crashes|restarts|loses|is notified|starts to release)\b|is lost|session expires|The account rejects`)

// check requires a phrase for each of the entry's events that concerns the lock, and an event for each claim.
func (o *logOracle) check(entry board.Entry) (problems []string) {
	var phrases, requests []string
	for o.N() < entry.To {
		e, _ := o.Next()
		if e.Kind == trace.Send {
			o.positions[e.N] = o.State().SourcePositions[e.Node]
		}
		if phrase := o.phrase(e); phrase != "" {
			phrases = append(phrases, phrase)
		}
		if e.Kind == trace.Recv && e.Msg.Class == trace.Request && entry.Omitted == 0 {
			at, recipe := o.positions[e.Cause], o.plan.Recipe
			_, hasTasks := recipe.Uses("background") // a position follows only the main task
			hasLine := at.File == recipe.Sources[0].File && !hasTasks && e.Msg.Purpose != trace.Unsubscribe
			if o.Trace().Name(e.Peer) != entry.Client || hasLine && int(at.Line) != entry.Line {
				problems = append(problems, fmt.Sprintf("%s sent the request from line %d, but the entry has %s and %d", o.Trace().Name(e.Peer), at.Line, entry.Client, entry.Line))
			}
			requests = append(requests, entry.Client+` (creates|deletes|cannot|finds|watches|reads|writes|lists|sends)`)
		}
	}
	if entry.Omitted > 0 {
		return nil
	}
	rest := strings.NewReplacer("ZooKeeper deletes", "", "its connection was lost", "").Replace(entry.Text)
	for _, phrase := range append(phrases, requests...) {
		pattern := regexp.MustCompile(phrase)
		if !pattern.MatchString(entry.Text) {
			problems = append(problems, fmt.Sprintf("%q lacks %s", entry.Text, phrase))
		}
		rest = pattern.ReplaceAllString(rest, "")
	}
	rest, _, _ = strings.Cut(rest, "fails: ") // a recipe chooses the text of its errors
	if claim := claims.FindString(rest); claim != "" && !strings.Contains(rest, "stops: ") && !strings.Contains(rest, "an error: ") {
		problems = append(problems, fmt.Sprintf("no event supports %q in %q", claim, entry.Text))
	}
	return problems
}

// hasCrashed reports whether a node is a client that has crashed.
func (o *logOracle) hasCrashed(n trace.Node) bool {
	return o.Trace().Nodes[n].Role == trace.Process && o.State().Procs[n].Health == trace.Crashed
}

// phrase returns a pattern for the words that must report an event, or "".
func (o *logOracle) phrase(e *trace.Event) string {
	who, peer, m := o.Trace().Name(e.Node), o.Trace().Name(e.Peer), &e.Msg
	switch {
	case e.Kind == trace.Send && m.Class == trace.Reply:
		return o.replyPhrase(peer, e)
	case e.Kind == trace.Send && m.Class == trace.Accessed && m.Err != "":
		return "The account rejects " + peer
	case e.Kind == trace.Send && m.Class == trace.Accessed:
		return fmt.Sprintf(`%s (reads the account .*: %d|writes %[2]d to)`, peer, m.Number)
	case e.Kind == trace.Recv && m.Class == trace.Access:
		return "(" + peer + " (sends|reads|writes)|rejects " + peer + ")"
	case e.Kind == trace.Recv && m.Class == trace.Notice:
		return who + " is notified"
	case e.Kind == trace.Lost && (o.hasCrashed(e.Node) || o.hasCrashed(e.Peer)): // the crash says it all
		return ""
	case e.Kind == trace.Lost && (m.Class == trace.Request || m.Class == trace.Access):
		return peer + "'s request is lost"
	case e.Kind == trace.Lost && (m.Class == trace.Reply || m.Class == trace.Accessed):
		return "reply to " + who + " is lost"
	case e.Kind == trace.Lost && m.Class == trace.Notice:
		return "notification to " + who + " is lost"
	case e.Kind == trace.Expired && e.Key == "":
		return peer + "'s (former )?session expires"
	case e.Kind == trace.Expired, e.Kind == trace.Work && e.Work.Kind == trace.KeyExpires:
		return "runs out"
	case e.Kind == trace.Fault && e.Fault != fault.Expire: // the expiry is an event of its own
		return "(" + who + " " + map[fault.Kind]string{fault.Crash: "crashes", fault.Restart: "restarts", fault.Disconnect: "loses"}[e.Fault] + "\\b|Fault: " + e.Fault.String() + " " + who + ")"
	case e.Kind != trace.Phase:
		return ""
	}
	for _, change := range e.Changes {
		if c, ok := change.(*trace.ProcChange); ok && len(c.New.Holds) > len(c.Old.Holds) {
			return who + " acquires the lock"
		}
	}
	return map[trace.ProcPhase]string{trace.Releasing: who + " starts to release", trace.Failed: who + " stops"}[o.State().Procs[e.Node].Phase]
}

func (o *logOracle) replyPhrase(who string, e *trace.Event) string {
	m := &e.Msg
	if m.IsCommand() {
		if isWrite := slices.Contains([]string{"INSERT", "UPDATE", "DELETE"}, m.Op.String()); isWrite && m.Text == "done" {
			return "Reply: 0 rows"
		}
		words := strings.Fields(m.Text)
		return "Reply: " + regexp.QuoteMeta(strings.Join(words[:min(len(words), 5)], " "))
	}
	watches := false
	for n := e.N; n >= 0; n-- {
		if r := o.At(n); r.Kind == trace.Recv && r.Msg.Class == trace.Request && r.Peer == e.Peer && r.Msg.Op == m.Op {
			watches = r.Msg.Watch
			break
		}
	}
	znode := namePattern(m.Path)
	switch {
	case m.Op == trace.Exists && watches && m.Err == "":
		return who + " watches " + znode + `\.`
	case m.Op == trace.Exists && watches && m.Err == "NoNode":
		return who + " watches " + znode + ", which does not exist"
	case m.Op == trace.Exists && m.Err == "":
		return who + " finds that " + znode + " exists"
	case m.Op == trace.Exists && m.Err == "NoNode":
		return who + " finds that " + znode + " does not exist"
	case m.Err != "":
		return who + " (cannot .*" + map[string]string{"NoNode": "it does not exist", "NodeExists": "it exists"}[m.Err] + "|sends .*fails with " + m.Err + ")"
	case m.Op == trace.Create:
		return who + " creates " + namePattern(m.Text) + `\.`
	case m.Op == trace.Delete:
		return who + " deletes " + znode + `\.`
	case m.Op == trace.GetChildren:
		var names []string
		for _, name := range m.Children() {
			names = append(names, namePattern(name))
		}
		return who + " lists" + map[bool]string{true: " and watches"}[watches] + " the children[^:]*: " + strings.Join(names, ", ")
	case m.Op == trace.Get:
		return who + " reads" + map[bool]string{true: " and watches"}[watches] + " " + znode
	case m.Op == trace.Set:
		return who + " writes .*to " + znode
	}
	return who + " sends .*succeeds"
}

// namePattern matches a znode's name, whose sequence number has no leading zeros. A long name may be abbreviated.
func namePattern(znode string) string {
	name, number := path.Base(znode), ""
	if n, err := strconv.Atoi(name[max(0, len(name)-10):]); err == nil && len(name) >= 10 {
		name, number = name[:len(name)-10], "0*"+strconv.Itoa(n)
	}
	if len(name) > 16 {
		return "[^,:]*" + number
	}
	return `\S*` + regexp.QuoteMeta(name) + number
}

// The built-in locks with a known weakness cover every service and kind of fault, also those of random runs.
func TestBoardsOfSurveyedLocks(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"queue", "go-zookeeper", "redis-naive", "redis-wait", "redlock-unchecked", "table", "table-lease", "table-connection"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r, _ := recipe.Find(name)
			p, err := mutantPlan(r.Inlined(), 2)
			if err != nil {
				t.Fatal(err)
			}
			found := 0
			for _, c := range Survey(p) {
				if f := (mutantTrial{Case: c, clients: 2}).run(t, r.Inlined()).Found(); f != nil {
					checkBoard(t, f)
					found++
				}
			}
			if found == 0 {
				t.Error("no fault breaks the lock")
			}
		})
	}
}

// BenchmarkWrongAnswer measures grading alone, and together with the board that shows the failure.
func BenchmarkWrongAnswer(b *testing.B) {
	for _, answer := range []string{"first-in-reply", "timer", "spins", "no-mark"} {
		code, err := os.ReadFile("testdata/exercises/own-lock.wrong-" + answer + ".star")
		if err != nil {
			b.Fatal(err)
		}
		b.Run(answer+"/grade", func(b *testing.B) {
			for b.Loop() {
				gradeAnswer(b, "own-lock", string(code))
			}
		})
		b.Run(answer+"/show", func(b *testing.B) {
			for b.Loop() {
				shown := gradeAnswer(b, "own-lock", string(code)).Mistake.Board()
				shown.Code(shown.Breaking)
			}
		})
	}
}
