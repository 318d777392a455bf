package page_test

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	cdp "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/internal/page"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

// A beat is some messages that the page has played together.
type beat struct {
	Hops         []string // "SENDER RECIPIENT FATE" for each message
	Kind, Label  string
	Milliseconds float64
	Covered      []string // the visible texts that the label covers

	Narration string            // the part that is not faint
	Holders   []string          // according to the picture
	Panes     map[string]string // by name
}

// beatRecorder makes a page collect every beat that it plays, and skip to the end of each. The observer runs before the
// browser can advance an animation, so it misses nothing on a slow machine.
const beatRecorder = `window.beats = [];
new MutationObserver(changes => {
	const flight = changes.flatMap(c => [...c.addedNodes]).findLast(n => n.matches?.(".flight"));
	const clock = flight?.closest(".flights")?.getAnimations()[0];
	if (!clock) return;
	const all = (selector, root = document) => [...root.querySelectorAll(selector)];
	const picture = flight.closest("svg"), tag = flight.querySelector(".tag")?.getBoundingClientRect();
	const meets = r => r.left < tag.right && tag.left < r.right && r.top + 1 < tag.bottom && tag.top < r.bottom - 1;
	const names = all("text", picture).filter(t => !flight.contains(t) && t.checkVisibility({ visibilityProperty: true }));
	beats.push({ hops: flight.dataset.hops.split(","), kind: flight.classList[1], label: flight.querySelector(".tag + text")?.textContent,
		milliseconds: clock.effect.getTiming().duration,
		covered: names.filter(t => tag && meets(t.getBoundingClientRect())).map(t => t.textContent),
		narration: all("#why .narration > :not(.faint)").map(e => e.textContent).join(""),
		holders: all(".client.holding", picture).map(e => e.dataset.node),
		panes: Object.fromEntries(all("#panes h2").map(h => [h.textContent, h.nextSibling.textContent])) });
	document.getAnimations().forEach(a => a.finish());
}).observe(document, { childList: true, subtree: true })`

// recordBeats turns animations on, and records the beats of every page that is opened later.
func (b *browser) recordBeats() {
	b.Helper()
	b.prefer("prefers-reduced-motion", "no-preference")
	script := cdp.AddScriptToEvaluateOnNewDocumentParams{Source: beatRecorder}
	if _, err := chromedp.Call(b.ctx, cdp.AddScriptToEvaluateOnNewDocument, script); err != nil {
		b.Fatal(err)
	}
}

// beats waits until the picture shows the end of its step, and returns the beats since the previous call.
func (b *browser) beats() []beat {
	b.Helper()
	b.await(`![...document.querySelectorAll(".flight")].some(f => f.closest("svg").checkVisibility())`)
	return run(b, chromedp.Evaluate[[]beat](`beats.splice(0)`))
}

// A message is a message of a step, read from the raw events.
type message struct {
	hop  string // as in a beat
	kind string
	trace.Msg
}

func (m message) fails() bool {
	return strings.HasSuffix(m.hop, " lost") || strings.HasSuffix(m.hop, " blocked")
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
			all = append(all, message{t.Name(sender) + " " + t.Name(recipient) + " " + fate, cmp.Or(kinds[m.Class], answer), m})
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
			add(e.Node, e.Peer, e.Msg, map[bool]string{true: "blocked", false: "underway"}[c.State().Links[trace.NewLinkKey(e.Node, e.Peer)].Partitioned])
		}
	}
	return all
}

// checkBeats returns the first way in which the beats of a step are untrue to its messages, or hard to follow.
func checkBeats(beats []beat, messages []message) error {
	if len(beats) == 0 && slices.ContainsFunc(messages, func(m message) bool { return m.Class.IsLockTraffic() }) {
		return errors.New("the lock's traffic has no beat")
	}
	if len(beats) > 6 {
		return fmt.Errorf("%d beats", len(beats))
	}
	for _, played := range beats {
		switch counted := strings.HasSuffix(played.Label, fmt.Sprint(" ×", len(played.Hops))); {
		case played.Milliseconds < 700:
			return fmt.Errorf("%+v is too short", played)
		case len(played.Covered) > 0:
			return fmt.Errorf("the label %q covers %q", played.Label, played.Covered)
		case played.Kind == "peer" && played.Label == "election":
		case (played.Label == "") != (played.Kind == "peer"):
			return fmt.Errorf("%+v: exactly the other messages between servers must lack a label", played)
		case played.Label != "" && counted != (len(played.Hops) > 1):
			return fmt.Errorf("%+v does not show its count", played)
		}
		for _, hop := range played.Hops {
			i := slices.IndexFunc(messages, func(m message) bool { return m.hop == hop && m.kind == played.Kind })
			if i < 0 {
				return fmt.Errorf("%q of %+v is not in the trace", hop, played)
			}
			messages = slices.Delete(messages, i, i+1)
		}
	}
	if i := slices.IndexFunc(messages, message.fails); i >= 0 {
		return fmt.Errorf("%+v fails, but does not play", messages[i])
	}
	return nil
}

func TestEachStepPlaysItsMessages(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.recordBeats()
	lessons, fates := []string{"gone-before-watch", "orphan", "gc-pause", "redis-lock"}, map[string]bool{}
	for _, item := range course.Items() {
		if item.Kind == course.Watch {
			lessons = append(lessons, item.Name)
		}
	}
	for _, name := range lessons {
		rec := uitest.Record(t, name)
		var html bytes.Buffer
		if err := page.Write(t.Context(), &html, rec, 1, false); err != nil {
			t.Fatal(err)
		}
		sizes := [][2]int64{{1280, 800}, {390, 844}}
		if name != "leader-failover" { // whose picture is the most crowded
			sizes = tier.Sample(t, 1, sizes, name)
		}
		for _, size := range sizes {
			b.do(chromedp.EmulateViewport(size[0], size[1]))
			b.load(func(w io.Writer) error { _, err := w.Write(html.Bytes()); return err })
			shown := 0
			for step, stop := range rec.Steps() {
				if step > 0 {
					b.passOpening()
					b.press(kb.ArrowRight, step)
				}
				beats := b.beats()
				if err := checkBeats(beats, messagesOf(rec.Trace, shown, stop.End)); err != nil {
					t.Errorf("%s at %v, step %d: %v", name, size, step+1, err)
				}
				shown = stop.End
				for _, played := range beats {
					fates[strings.Fields(played.Hops[0])[2]] = true
				}
			}
		}
	}
	if len(fates) != 4 {
		t.Errorf("the lessons show the fates %v, want all four", fates)
	}
}

// While the messages of a step play, the narration and the panes show the same moment as the picture.
func TestPageKeepsPaceWithPicture(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.recordBeats()
	rec := uitest.Record(t, "queue")
	b.open(rec)
	b.beats()
	var steps [][]beat
	for step := 1; step < len(rec.Steps()); step++ {
		b.press(kb.ArrowRight, step)
		steps = append(steps, b.beats())
		final := normalizeSpace(uitest.Text(pane.NewQueue().View(momentAt(rec, step), 200, 12)))
		if got := b.text("#panes table"); got != final {
			t.Errorf("step %d ends with the queue %q, want %q", step+1, got, final)
		}
		expect(b, countExpr("#why .narration .faint"), 0)
	}
	for _, played := range slices.Concat(steps...) {
		if queue := played.Panes["queue"]; strings.Contains(queue, "holder for") != (len(played.Holders) > 0) {
			t.Errorf("during %q, the picture has the holders %q, and the queue is %q", played.Label, played.Holders, queue)
		}
	}
	joining := steps[3] // c3, c4 and c5 join the queue, and the narration follows c5
	for _, played := range joining {
		if !strings.Contains(played.Hops[0], "c5") || strings.Contains(played.Panes["queue"], "waits for c4") {
			t.Errorf("while c5 joins the queue, the page shows %+v", played)
		}
		if watches := strings.HasPrefix(played.Label, "exists"); strings.Contains(played.Narration, "watches") != watches {
			t.Errorf("during %q, the narration has reached %q", played.Label, played.Narration)
		}
	}
	if len(joining) != 5 {
		t.Errorf("c5 joins the queue in %d beats, want 5", len(joining))
	}
}

func TestSteppingByMessage(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.Record(t, "herd")
	b.open(rec)
	const shown = `(f => place + " " + (f ? f.dataset.hops + " " + f.classList[1] : ""))(document.querySelector(".flight"))`
	var want []string
	for step, steps := 1, rec.Steps(); step < len(steps)-1; step++ {
		messages := messagesOf(rec.Trace, steps[step-1].End, steps[step].End)
		if len(messages) == 0 {
			want = append(want, fmt.Sprint(step, " "))
		}
		for _, m := range messages {
			want = append(want, fmt.Sprint(step, " ", m.hop, " ", m.kind))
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
	expect(b, right+right+`document.querySelector(".flight").dataset.hops`, "c3 zk delivered")
	expect(b, left+right+left+countExpr(".flight")+` + " " + `+countExpr(".watches:not(.legend)"), "0 1")
}

func TestCommandsAndMovesPlayTheirMessages(t *testing.T) {
	if !page.HasSimulator() {
		tier.Need(t, "A shell page", page.ErrNoSimulator)
	}
	site := writeSiteFiles(t, `^(simulator|shell|challenge|challenge-persistent)\.(js|html)$`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	b.recordBeats()
	want := func(texts ...string) {
		t.Helper()
		var got []string
		for _, played := range b.beats() {
			ends := strings.Fields(played.Hops[0])[:2]
			got = append(got, strings.Join(append(ends, played.Label), " "))
			if len(played.Covered) > 0 {
				t.Errorf("the label %q covers %q", played.Label, played.Covered)
			}
		}
		if !slices.Equal(got, texts) {
			t.Errorf("got the messages %q, want %q", got, texts)
		}
	}

	b.navigate("file://" + filepath.Join(site, "shell.html"))
	b.awaitShell()
	b.typeKeys("create /a", kb.Enter)
	want("c1 zk create /a", "zk c1 ✓ /a")
	b.typeKeys("c2: create /a", kb.Enter)
	want("c2 zk c2: create /a", "zk c2 c2: ✗ NodeExists")
	b.typeKeys("undo", kb.Enter)
	want()

	b.navigate("file://" + filepath.Join(site, "challenge-persistent.html"))
	b.awaitGame()
	b.do(chromedp.KeyEvent("1"))
	b.awaitText("#score", "moves: 1")
	want("c1 zk c1: create lock-node", "zk c1 ✓ lock-node")
	for _, moves := range []string{"2", "3", "4"} {
		b.click("#hint", "")
		b.click("#hint", "")
		b.click("#choices .best", "")
		b.await(`document.getElementById("score").textContent.includes("moves: ` + moves + `")`)
	}
	b.await(`document.body.matches(".won")`)
	b.do(chromedp.KeyEvent(kb.Home))
	b.beats()
	b.do(chromedp.KeyEvent("<<<>")) // the first move also sends the request of c2
	b.await(`document.querySelector(".board .flight")?.dataset.hops === "zk c1 delivered"`)
}
