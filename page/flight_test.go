package page_test

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/page"
	"lockstep/realzk/realtest"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/uitest"
)

// A flight is a message, or a counted group, as the page draws it.
type flight struct {
	From, To, Class, Text string
	Milliseconds          float64 // of its wave, for the first flight of each
}

// recordFlights makes the page collect every flight that it draws, and skip to the end of each.
const recordFlights = `window.flown = [];
new MutationObserver(changes => {
	const flights = changes.flatMap(c => [...c.addedNodes]).filter(n => n.matches?.(".traffic")).map(n => n.querySelector(".flight"));
	const clock = flights[0]?.closest(".flights")?.getAnimations()[0];
	if (!clock) return;
	flown.push(...flights.map((f, i) => ({ ...f.dataset, class: f.getAttribute("class"), text: f.querySelector("text").textContent,
		milliseconds: i ? 0 : clock.effect.getTiming().duration })));
	document.getAnimations().forEach(a => a.finish());
}).observe(document.body, { childList: true, subtree: true }), document.getAnimations().forEach(a => a.finish()), true`

// flown waits until no message travels, and returns the flights since the previous call.
func (b *browser) flown() []flight {
	b.Helper()
	b.await(`![...document.querySelectorAll(".flights")].some(f => f.getAnimations().length)`)
	return run(b, chromedp.Evaluate[[]flight](`flown.splice(0)`))
}

// A message is what a step must draw, read from the raw events.
type message struct {
	from, to, class string
	trace.Msg
}

func messagesOf(t *trace.Trace, from, to int) (all []message) {
	c := t.Cursor()
	c.Seek(to)
	add := func(sender, recipient trace.Node, m trace.Msg, fate string) {
		kinds := map[trace.Class]string{trace.Notice: "notification", trace.Ping: "heartbeat", trace.Pong: "heartbeat", trace.Peer: "peer",
			trace.Request: "request", trace.Open: "request", trace.Close: "request", trace.Upkeep: "request", trace.Access: "request"}
		answer := map[bool]string{true: "reply", false: "refusal"}[m.Err == ""]
		routine := m.Class == trace.Ping || m.Class == trace.Pong || m.New && (m.Class == trace.Open || m.Class == trace.Opened)
		if m.Class != trace.Hangup && m.Class != trace.PeerPing && (!routine || fate == "lost" || fate == "blocked") {
			all = append(all, message{t.Name(sender), t.Name(recipient), "flight " + cmp.Or(kinds[m.Class], answer) + " " + fate, m})
		}
	}
	for n := from; n < to; n++ {
		if e := c.At(n); e.Kind == trace.Recv {
			add(e.Peer, e.Node, e.Msg, "delivered")
		} else if e.Kind == trace.Lost {
			add(e.Peer, e.Node, e.Msg, "lost")
		}
	}
	for _, n := range slices.Sorted(maps.Keys(c.State().InFlight)) {
		if e := c.At(n); n >= from {
			add(e.Node, e.Peer, e.Msg, map[bool]string{true: "blocked", false: "underway"}[c.State().Links[trace.NewLinkKey(e.Node, e.Peer)].Cut])
		}
	}
	return all
}

// match checks that each flight is the earliest message that has not been drawn, or a group that starts with it. Only a
// message that repeats an earlier one may be drawn ahead of its turn.
func match(flights []flight, messages []message) error {
	var drawn []message
	for _, f := range flights {
		senders, recipients := strings.Fields(f.From), strings.Fields(f.To)
		if len(senders) > 1 && !strings.Contains(f.Text, fmt.Sprint("×", len(senders))) {
			return fmt.Errorf("%+v does not show its count", f)
		}
		for member := range senders {
			i := slices.IndexFunc(messages, func(m message) bool {
				return m.class == f.Class && m.from == senders[member] && m.to == recipients[member]
			})
			if i < 0 {
				return fmt.Errorf("%+v is not in the trace", f)
			}
			m := messages[i]
			if member == 0 && i > 0 && !slices.ContainsFunc(drawn, func(d message) bool { return d.class == m.class && d.Op == m.Op }) {
				return fmt.Errorf("%+v is drawn before %+v", f, messages[0])
			}
			names := []string{story.Operation(m.Op.String()), "watch", "children", "request"}
			if m.Class == trace.Request && !m.IsCommand() && !slices.ContainsFunc(names, func(s string) bool { return strings.Contains(f.Text, s) }) {
				return fmt.Errorf("%+v does not name the request %v", f, m.Op)
			}
			drawn, messages = append(drawn, m), slices.Delete(messages, i, i+1)
		}
	}
	if len(messages) > 0 {
		return fmt.Errorf("%+v is not drawn", messages[0])
	}
	return nil
}

func TestEachStepPlaysItsMessages(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.prefer("prefers-reduced-motion", "no-preference")
	lessons, fates := []string{"gone-before-watch", "second-try", "gc-pause", "redis-lock"}, map[string]bool{}
	for _, item := range course.Items() {
		if item.Kind == course.Watch {
			lessons = append(lessons, item.Name)
		}
	}
	for _, name := range lessons {
		rec := uitest.Record(t, name)
		b.open(rec)
		expect(b, recordFlights, true)
		b.flown() // the first step has been playing since the page loaded
		stops := rec.Stops()
		for step := 1; step < len(stops); step++ {
			b.press(kb.ArrowRight, step)
			flights, total := b.flown(), 0.0
			if err := match(flights, messagesOf(rec.Trace, stops[step-1].N, stops[step].N)); err != nil {
				t.Errorf("%s, step %d: %v", name, step+1, err)
			}
			for _, f := range flights {
				total += f.Milliseconds
				fates[f.Class[strings.LastIndex(f.Class, " ")+1:]] = true
			}
			if total > 3001 {
				t.Errorf("%s, step %d plays for %v ms", name, step+1, total)
			}
		}
	}
	if len(fates) != 4 {
		t.Errorf("the lessons show the fates %v, want all four", fates)
	}
}

func TestSteppingByMessage(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.Record(t, "herd")
	b.open(rec)
	const shown = `(f => $("place").value + " " + (f ? f.dataset.from + " " + f.dataset.to + " " + f.getAttribute("class") : ""))(document.querySelector(".flight"))`
	var want []string
	for step, stops := 1, rec.Stops(); step < len(stops)-1; step++ {
		messages := messagesOf(rec.Trace, stops[step-1].N, stops[step].N)
		if len(messages) == 0 {
			want = append(want, fmt.Sprint(step, " "))
		}
		for _, m := range messages {
			want = append(want, fmt.Sprint(step, " ", m.from, " ", m.to, " ", m.class))
		}
	}
	for _, position := range want {
		b.do(chromedp.KeyEvent(">"))
		expect(b, shown, position)
	}
	for _, position := range slices.Backward(want[:len(want)-1]) {
		b.do(chromedp.KeyEvent("<"))
		expect(b, shown, position)
	}
	b.awaitText("#count", "message 1/2")
	expect(b, countExpr(".client.holding"), 0) // the server has created the znode, but c1 does not know yet
	expect(b, countExpr(".entry"), 1)
}

func TestKeysDoNotWaitForMessages(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "herd"))
	const press = `document.body.dispatchEvent(new KeyboardEvent("keydown", { key: %q, bubbles: true })), `
	right, left := fmt.Sprintf(press, "ArrowRight"), fmt.Sprintf(press, "ArrowLeft")
	expect(b, right+`document.getAnimations().length + `+countExpr(".flight"), 0) // reduced motion
	expect(b, countExpr(".client.holding"), 1)
	b.prefer("prefers-reduced-motion", "no-preference")
	expect(b, right+right+`document.querySelector(".flight").dataset.from`, "c3")
	expect(b, left+right+left+countExpr(".flight")+` + " " + `+countExpr(".watches:not(.legend)"), "0 1")
}

func TestCommandsAndMovesPlayTheirMessages(t *testing.T) {
	if !page.HasSimulator() {
		realtest.Need(t, "A shell page", page.ErrNoSimulator)
	}
	site := writeSiteFiles(t, `^(simulator|shell|challenge|challenge-persistent)\.(js|html)$`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	b.prefer("prefers-reduced-motion", "no-preference")
	want := func(texts ...string) {
		t.Helper()
		var got []string
		for _, f := range b.flown() {
			got = append(got, f.From+" "+f.To+" "+f.Text)
		}
		if !slices.Equal(got, texts) {
			t.Errorf("got the messages %q, want %q", got, texts)
		}
	}

	b.navigate("file://" + filepath.Join(site, "shell.html"))
	b.awaitShell()
	expect(b, recordFlights, true)
	b.typeKeys("create /a", kb.Enter)
	want("c1 zk create /a", "zk c1 ✓ /a")
	b.typeKeys("c2: create /a", kb.Enter)
	want("c2 zk create /a", "zk c2 ✗ create fails: NodeExists")
	b.typeKeys("undo", kb.Enter)
	want()

	b.navigate("file://" + filepath.Join(site, "challenge-persistent.html"))
	expect(b, recordFlights, true)
	b.do(chromedp.KeyEvent("1"))
	b.awaitText("#score", "moves: 1")
	want("c1 zk create lock-node", "zk c1 ✓ lock-node")
	for _, moves := range []string{"2", "3", "4"} {
		b.click("#hint", "")
		b.click("#hint", "")
		b.click("#choices .best", "")
		b.await(`document.getElementById("score").textContent.includes("moves: ` + moves + `")`)
	}
	b.await(`document.body.matches(".won")`)
	b.do(chromedp.KeyEvent(kb.Home))
	b.flown()
	b.do(chromedp.KeyEvent("<<<>")) // the first move also sends the request of c2
	want("zk c1 ✓ lock-node")
}
