package sweep

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/trace"
)

var (
	seed      = flag.Uint64("sweep.seed", 1, "seed for drawing experiments")
	reviewDir = flag.String("sweep.review", "", "directory in which to write experiments for review, or those with false statements")
	reviewN   = flag.Int("sweep.n", 3, "number of experiments to write for review")
)

const reviewLegend = `Lines in capitals are what the learner sees. A step shows the state after its last event.
Raw events are "#number time node ...", followed by the state changes that they make ("=>").
A client's phase is its own belief: it is "holding" from the return of acquire until it calls release.
Heartbeats, and retries and server-to-server messages that change nothing, are only counted.
`

// TestWriteForReview writes random experiments to text files, with what the learner sees beside the raw events.
func TestWriteForReview(t *testing.T) {
	const maxClients = 8
	dir, rng := *reviewDir, rand.New(rand.NewPCG(*seed, 0))
	if dir == "" {
		dir = t.TempDir()
	}
	for written := map[string]bool{}; len(written) < *reviewN; {
		x := drawExperiment(t, rng, maxClients)
		if rec, preview := x.run(t); rec != nil {
			writeForReview(t, dir, x, show(rec, preview))
			written[x.String()] = true
		}
	}
}

// writeForReview writes the file of one experiment.
func writeForReview(t *testing.T, dir string, x experiment, d *display) {
	t.Helper()
	text, name := reviewText(x, d), fmt.Sprintf("%s %s=%s.txt", x.lesson, x.param, x.value)
	if x.base != nil {
		name = fmt.Sprintf("%s %d %s.txt", x.lesson, x.step+1, x.fault.Text)
	}
	if !strings.Contains(text, "NARRATION") || !strings.Contains(text, "=>") {
		t.Errorf("%v: no narration or no events:\n%s", x, text)
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, strings.NewReplacer(" ", "_", "/", "_").Replace(name)), []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func reviewText(x experiment, d *display) string {
	var b strings.Builder
	show := func(label, text string) {
		if text != "" {
			fmt.Fprintf(&b, "%s: %s\n", label, strings.ReplaceAll(text, "\n", " "))
		}
	}
	link, _ := d.rec.Link(0)
	fmt.Fprintf(&b, "%v\nlink: %s\nparameters: %v\npermits of each lock: %v\n\n%s", x, link, d.rec.Plan.Values(), d.rec.Trace.Permits, reviewLegend)
	if d.branch > 0 {
		b.WriteString("\n--- Before the fault\n")
		writeEvents(&b, d.rec.Trace, 0, d.branch)
		b.WriteString("\n")
		show("PREVIEW OF THE FAULT (times are relative to it)", d.preview)
	}
	next := d.branch
	for _, s := range d.steps {
		fmt.Fprintf(&b, "\n--- Step %d, shown at %v\n", s.number, d.rec.Trace.Cursor().At(s.End-1).At)
		writeEvents(&b, d.rec.Trace, next, s.End)
		next = s.End
		show("HEADLINE", s.picture.Headline)
		show("NARRATION", s.narration)
		for _, q := range d.rec.Questions {
			if !q.Withdrawn && q.Event >= s.From && q.Event < s.End {
				show("QUIZ", fmt.Sprintf("%s %q", q.Ask, q.Choices))
			}
		}
		for _, i := range s.Answers {
			q := d.rec.Questions[i]
			show("QUIZ ANSWER", fmt.Sprintf("%s %q. %s", q.Ask, q.AnswerText(), q.Because))
		}
		for _, line := range s.queue {
			if d.rec.Plan.UsesLock() {
				show("QUEUE PANE", wordsOf(line))
			}
		}
		show("CAPTION", strings.TrimSpace(strings.TrimPrefix(s.picture.Text(), s.picture.Headline)))
	}
	b.WriteString("\n--- End\n")
	writeEvents(&b, d.rec.Trace, next, d.rec.Trace.Len())
	show("TERM THAT THE LESSON TEACHES", d.term)
	show("SUMMARY", strings.Join(d.summary, " "))
	show("STUCK CLIENT", d.blocker)
	show("OUTPUT OF RUN", d.printed)
	return b.String()
}

func wordsOf(line pane.Line) string {
	var words []string
	for _, part := range line {
		words = append(words, part.Text)
	}
	return strings.Join(words, " ")
}

// writeEvents writes the events in [from, to), one per line.
func writeEvents(b *strings.Builder, t *trace.Trace, from, to int) {
	c, omitted := t.Cursor(), 0
	for n := from; n < to; n++ {
		e := c.At(n)
		var changes []string
		for _, change := range e.Changes {
			if text := describeChange(t, change); text != "" {
				changes = append(changes, text)
			}
		}
		m := e.Msg
		switch line := fmt.Sprintf("  #%d %v %s %s", n, e.At, t.Name(e.Node), describeEvent(t, &e)); {
		case len(changes) > 0:
			fmt.Fprintf(b, "%s => %s\n", line, strings.Join(changes, "; "))
		case e.Kind == trace.Wait, e.Kind.HasMsg() && (m.Class.Heartbeat() || m.Again || m.Class == trace.Peer):
			omitted++
		case e.Kind != trace.Say:
			fmt.Fprintln(b, line)
		}
	}
	if omitted > 0 {
		fmt.Fprintf(b, "  (%d omitted; the last event is at %v)\n", omitted, c.At(to-1).At)
	}
}

func describeEvent(t *trace.Trace, e *trace.Event) string {
	m := e.Msg
	var details []any
	switch e.Kind {
	case trace.Send:
		details = []any{"to", t.Name(e.Peer) + ":", m.Class, m.Op, m.Path, m.Mode, m.Text, labeled("watch", m.Watch), labeled("n", m.Number), labeled("error", m.Err)}
	case trace.Recv, trace.Lost:
		details = []any{m.Class, m.Op, "from", t.Name(e.Peer), fmt.Sprintf("(#%d)", e.Cause)}
	case trace.Fault:
		details = []any{e.Fault, t.Name(e.Peer), labeled("by", e.By)}
	case trace.Expired:
		details = []any{labeled("key", e.Key), labeled("owner", t.Name(e.Peer))}
	case trace.Work:
		details = []any{e.Work.Kind, e.Work.Path}
	default:
		details = []any{e.Text}
	}
	return e.Kind.String() + " " + strings.Join(strings.Fields(fmt.Sprintln(details...)), " ")
}

// labeled returns "name=value", or "" for a zero value.
func labeled[T comparable](name string, value T) string {
	var zero T
	if value == zero {
		return ""
	}
	return fmt.Sprintf("%s=%v", name, value)
}

// describeChange returns "" for a change that says nothing about the lock.
func describeChange(t *trace.Trace, change trace.Change) string {
	switch c := change.(type) {
	case *trace.ProcChange:
		return describeProcChange(t, c)
	case *trace.ZnodeChange:
		switch where := t.Name(c.Key.Server) + ":" + c.Key.Path; {
		case c.New.Mode == trace.NoZnode:
			return where + " deleted"
		case c.Old.Mode == trace.NoZnode:
			return fmt.Sprintf("%s created (%v %s)", where, c.New.Mode, t.Name(c.New.Creator))
		case c.Old.Version != c.New.Version:
			return where + " changed"
		}
	case *trace.WatchChange:
		return fmt.Sprintf("%v watch of session %x on %s:%s armed=%v", c.Key.Kind, c.Key.Session, t.Name(c.Key.Server), c.Key.Path, c.Armed)
	case *trace.SessionChange:
		if c.Old.State != c.New.State {
			return fmt.Sprintf("session %x of %s is %v (timeout %d ms)", c.ID, t.Name(c.New.Client), c.New.State, c.New.Timeout)
		}
	case *trace.KeyChange:
		where := t.Name(c.Key.Server) + ":" + c.Key.Name
		if c.New.Kind == trace.NoKey {
			return where + " deleted"
		} else if c.New.Expires == trace.Forever {
			return fmt.Sprintf("%s = %q, no expiry", where, c.New.Text)
		}
		return fmt.Sprintf("%s = %q, expires at %v", where, c.New.Text, c.New.Expires)
	case *trace.LinkChange:
		return fmt.Sprintf("link %s-%s %+v", t.Name(c.Key.A), t.Name(c.Key.B), c.New)
	case *trace.ServerRoleChange:
		return fmt.Sprintf("%s is %v %s", t.Name(c.Server), c.New.Kind, t.Name(c.New.Of))
	}
	return ""
}

func describeProcChange(t *trace.Trace, c *trace.ProcChange) string {
	var parts []string
	if c.Old.Phase != c.New.Phase || c.Old.Holds != c.New.Holds {
		parts = append(parts, fmt.Sprintf("%v, holds [%s]", c.New.Phase, c.New.Holds))
	}
	if c.Old.ConnState != c.New.ConnState {
		parts = append(parts, "sees its session as "+c.New.ConnState.String())
	}
	if c.Old.Health != c.New.Health {
		parts = append(parts, c.New.Health.String())
	}
	if c.New.Waiting && c.New.WaitOn != "" && (!c.Old.Waiting || c.Old.WaitOn != c.New.WaitOn) {
		parts = append(parts, "waits on "+c.New.WaitOn)
	}
	if len(parts) == 0 {
		return ""
	}
	return t.Name(c.Node) + " " + strings.Join(parts, ", ")
}
