package sweep

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	checker "lockstep/internal/check"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
	"lockstep/trace"
)

// This file checks the summary that "lockstep run" prints.

// commandDir holds the lockstep program while the tests run.
var commandDir string

func TestMain(m *testing.M) {
	var err error
	if commandDir, err = os.MkdirTemp("", "sweep"); err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(commandDir)
	m.Run()
}

var buildCommand = sync.OnceValue(func() error {
	const source = "../../../cmd/lockstep"
	if _, err := os.ReadDir(source); err != nil { // this makes the test cache depend on the source
		return err
	}
	if out, err := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s", "-o", commandDir, source).CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
})

// isPrinted reports whether the sweep also runs the command for an experiment. Only a sample does, because that takes
// several times as long as all the other checks.
func isPrinted(x experiment) bool {
	const oneIn = 32
	if x.base == nil && x.param == "" && (*all || strings.HasPrefix(x.lesson, "testdata/explanations/")) {
		return true
	}
	return *all && crc32.ChecksumIEEE([]byte(x.String()))%oneIn == 0
}

// transcriptEnd matches the last line of a transcript, which starts with a time, and the empty line after it.
var transcriptEnd = regexp.MustCompile(`(?s)^.*\n *\d+\.\d{3}  .*?\n\n`)

// requestsLine matches the line of a summary that counts the requests.
var requestsLine = regexp.MustCompile(`^[\d,]+ requests?(:|$)`)

// printSummary returns what the run command prints after the transcript of a run.
func printSummary(t *testing.T, rec *scenarios.Recording) string {
	t.Helper()
	if err := buildCommand(); err != nil {
		t.Fatal(err)
	}
	link, err := rec.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	run := exec.Command(filepath.Join(commandDir, "lockstep"), "run", link)
	run.Env = []string{"HOME=" + commandDir, "PATH=" + commandDir}
	out, err := run.Output() // a failed expectation is an error too
	transcript := transcriptEnd.Find(out)
	if transcript == nil {
		t.Fatalf("lockstep run %s printed no summary (%v):\n%s", link, err, out)
	}
	return string(out[len(transcript):])
}

// checkPrinted checks the summary that the run command has printed.
func (a *audit) checkPrinted(d *display, c claim) {
	lines := a.checkPartsTable(trimmedLines([]string{d.printed}), d.rec.Result.Parts, c.m.history)
	i := slices.IndexFunc(lines, requestsLine.MatchString)
	if i < 0 {
		a.expect(false, kind{"run", counting}, "requests", "the count is missing")
		return
	}
	a.checkText(requestCounts, strings.Replace(lines[i], ":", ",", 1), c)
	a.checkSummary(runOutputs, slices.Delete(lines, i, i+1), ownPrintedText(d.rec), c)
}

// ownPrintedText is like ownText for the run command. It includes the advice on a user's recipe, which package check tests.
func ownPrintedText(rec *scenarios.Recording) []string {
	msg, p, r := i18n.Area("run"), rec.Plan, rec.Result
	check := "lockstep check " + cmp.Or(parttable.CheckArgument(p), "--help")
	lines := []string{msg.N("passed", countPassed(r)), msg.T("unchecked", "command", check), checker.Hint(p, rec.Trace),
		msg.T("leak.check", "command", check), msg.N("unmet", countListed(p, r)), p.Card.Result(r), p.Card.Outcome(r),
		walkthrough.ServiceOrder(&rec.FinishedRun)}
	if parttable.Summary(r.Parts) == parttable.Held { // checkPartsTable checks each part
		lines = append(lines, msg.N("survived", len(r.Parts)))
	}
	if rec.Stopped != nil {
		lines = append(lines, msg.T("stopped"))
	}
	for _, e := range r.Expectations {
		lines = append(lines, msg.T("failed", "expectation", e.Text, "value", e.Got)+fmt.Sprintf("  (%s:%d)", filepath.Base(p.Scenario.Location()), e.Line))
	}
	lines = append(lines, endingText(rec)...)
	if linkTo, err := rec.LinkTo(); err == nil && rec.Driven() && !rec.PlayedOut() {
		lines = append(lines, msg.T("unfinished"), "lockstep run '"+linkTo(rec.FinishMove())+"'", msg.T("unfinished.player", "program", "lockstep"))
	}
	if r.Diverged() {
		return lines
	}
	if next := p.Next(); next != nil {
		lines = append(lines, msg.T("next.lesson", "command", "lockstep run "+next.Lesson),
			msg.T("next.flags", "flags", "--set "+strings.Join(next.Settings(), " --set ")))
	}
	if other := p.Card.Compare; other != nil {
		lines = append(lines, msg.T("compare", "command", "lockstep compare "+p.Scenario.Lesson()+" "+other.Lesson))
	}
	runs := []*scenarios.Result{r}
	if suggested, _ := p.RunSuggested(context.Background(), r); suggested != nil {
		runs = append(runs, suggested)
	}
	return slices.Concat(lines, p.Card.Lines(runs...), p.Card.Observations(r))
}

// countListed returns the number of failed expectations, without those for which the table of parts stands in.
func countListed(p *scenarios.Plan, r *scenarios.Result) (n int) {
	for _, e := range r.Expectations {
		if !e.OK && !parttable.IsStop(p, r, e) {
			n++
		}
	}
	return n
}

// requestCounts parses the line that counts the requests.
var requestCounts = newSurface("run", ", ", ruleBook{"story": {
	{counting, "requests", func(c claim) bool { return c.counts("n", c.requests) }},
	{counting, "requests.kind requests.kind.failed", func(c claim) bool {
		sent, failed := 0, 0
		for i := range c.m.events {
			switch e := &c.m.events[i]; {
			case e.Kind != trace.Send || operationName(e.Msg.Op) != c.arg("op"):
			case e.Msg.Class == trace.Request:
				sent++
			case e.Msg.Class == trace.Reply && e.Msg.Err != "" && e.Msg.Op != trace.Exists: // its answer no is not a failure
				failed++
			}
		}
		return c.number("n") == sent && max(0, c.number("failed")) == failed
	}},
}})

// operationName returns the displayed name of an operation.
func operationName(op trace.Op) string {
	return cmp.Or(i18n.Area("story").English()["op."+op.String()], op.String())
}

var runRules = []rule{
	{counting, "messages", func(c claim) bool { return c.counts("n", c.messages) }},
	{counting, "watch watch.useful watch.wasted", func(c claim) bool { return c.counts("n", c.notifications) }},
	{notifying, "watch.useful watch.wasted", func(c claim) bool { return max(0, c.number("wasted")) == c.notifications-c.m.countWakeupsThatWon() }},
	{waiting, "queued", func(c claim) bool { return c.exactly("clients", c.clients(c.wants)) }},
	{holding, "queued", is("holders", (*fold).believes)},
	{failing, "errored", is("clients", hasFailed)},
	{failing, "expired.lease", happenedAt("who", "at", losesLease)},
	{failing, "expired.session", lostSessionAt("who", "at", currentSession)},
	{failing, "expired.former", lostSessionAt("who", "at", formerSession)},
	{holding, "acquired acquired.shared acquired.several", func(c claim) bool { return c.maxHolders == 0 }},
	{holding, "acquired acquired.several", func(c claim) bool { return c.exactly("clients", c.clients(did(c.incidents, acquires))) }},
	{holding, "acquired.shared", func(c claim) bool { return c.number("holders") == c.m.mostHolders() }},
	{counting, "finished", func(c claim) bool {
		isDone := func(name string) bool { return c.procs[name].Phase == trace.Done && !c.crashed(name) }
		return c.number("done") == len(c.clients(isDone)) && c.counts("n", c.processes)
	}},
	{holding, "overlap.open", func(c claim) bool { return len(c.conflicting()) > 0 }},
	{counting, "rejected", func(c claim) bool {
		isRejection := func(i incident) bool {
			return i.verb == writeIsRejected && c.m.exchanges[i.event].request.Op == trace.Set
		}
		return c.counts("n", len(slices.DeleteFunc(slices.Clone(c.incidents), func(i incident) bool { return !isRejection(i) })))
	}},
	{failing, "leader", isLastSuccessor(leads)},
	{failing, "master", isLastSuccessor(replacesMaster)},
	{counting, "balance.right balance.wrong", func(c claim) bool {
		a := c.m.account()
		return a.basis == nil && c.arg("balance") != "" || int64(c.number("balance")) == a.balance
	}},
	{counting, "balance.right", func(c claim) bool { return c.m.account().balance == c.m.account().due }},
	{counting, "balance.wrong", func(c claim) bool {
		a := c.m.account()
		return int64(c.number("due")) == a.due && int64(c.number("lost")) == a.due-a.balance
	}},
	{failing, "warning", includes("warning", summaries)},
	{failing, "crash", func(c claim) bool {
		return c.each("servers", did(about(c.at("at"), suffers, "crash"), suffers))
	}},
	{timing, "crash.down", func(c claim) bool { return c.servedAfterCrash() < 0 }},
	{timing, "crash.outage", func(c claim) bool { return c.lasts("time", c.servedAfterCrash()) }},
}

// isLastSuccessor returns a check of the number of servers that took over with the verb, and of the last one's name.
func isLastSuccessor(v verb) func(claim) bool {
	return func(c claim) bool {
		var servers []string
		for _, i := range c.incidents {
			if i.verb == v && i.at > 0 {
				servers = append(servers, i.who)
			}
		}
		if v == replacesMaster { // several sentinels can announce one promotion
			servers = slices.Compact(servers)
		}
		return len(servers) > 0 && c.counts("n", len(servers)) && c.arg("server") == servers[len(servers)-1]
	}
}

// mostHolders returns the largest number of clients that believed they held a lock at one time.
func (h *history) mostHolders() (most int) {
	f := newFold(h.trace)
	for n := range h.events {
		f.advance(h.events[:n+1])
		most = max(most, len(f.clients(f.believes)))
	}
	return most
}

// countWakeupsThatWon returns the number of calls of acquire that waited, received a notification and succeeded.
func (h *history) countWakeupsThatWon() (n int) {
	for client := range h.procs {
		for _, w := range h.calls(client) {
			waited := h.first(w.from, w.to, func(e *trace.Event) bool { return h.after(e.N + 1).waits(client) }) != nil
			if waited && h.did(client, w.to, w.to+1, acquires) && h.did(client, w.from, w.to, wakes) {
				n++
			}
		}
	}
	return n
}

// servedAfterCrash returns the time from the crash in the previous statement until a client next received an answer from
// a server that could accept writes, or -1 if none did.
func (c claim) servedAfterCrash() time.Duration {
	c.statement = c.previous
	crashes := about(c.at("at"), suffers, "crash")
	servers, _ := c.list("servers")
	i := slices.IndexFunc(crashes, func(i incident) bool { return slices.Contains(servers, i.who) })
	if i < 0 {
		return 0
	}
	answer := c.m.first(crashes[i].event, never, func(e *trace.Event) bool {
		isAnswer := slices.Contains([]trace.Class{trace.Reply, trace.Opened, trace.Pong, trace.UpkeepDone}, e.Msg.Class)
		return e.Kind == trace.Recv && isAnswer && !c.m.isServer(e.Node) && c.m.after(e.N).acceptsWrites(e.Peer)
	})
	if answer == nil {
		return -1
	}
	return answer.At.Sub(crashes[i].at)
}

// acceptsWrites reports whether a server is running as a master or on its own, or belongs to an ensemble with a leader.
func (m moment) acceptsWrites(server trace.Node) bool {
	switch m.duty(server).Kind {
	case trace.Leading, trace.Following:
		return !m.isLeaderless()
	case trace.NoServerRole, trace.Master, trace.Database:
		return m.runs(server)
	}
	return false
}
