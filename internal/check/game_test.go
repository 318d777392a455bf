package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/board"
	"lockstep/internal/course/catalog"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

// allChallenges includes the one that only released links open.
var allChallenges = append(catalog.ChallengeNames(), "go-zookeeper")

func newTestGame(t testing.TB, name string) *Game {
	t.Helper()
	c, err := catalog.FindChallenge(name)
	if err != nil {
		t.Fatal(err)
	}
	g, err := NewGame(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(g.close)
	return g
}

func playMoves(t testing.TB, g *Game, moves ...string) *Position {
	t.Helper()
	p, err := g.Play(t.Context(), moves)
	if err != nil {
		t.Fatalf("%s after %v: %v", g.challenge.Name, moves, err)
	}
	return p
}

func (g *Game) violationAfter(t *testing.T, moves []string) ViolationKind {
	_, win, err := g.parseMoves(moves)
	if err != nil || win == nil {
		t.Fatalf("%s: %v does not win: %v", g.challenge.Name, moves, err)
	}
	return win.Kind
}

func TestAccountIsShown(t *testing.T) {
	g := newTestGame(t, "no-lock")
	p := playMoves(t, g, "c1.account", "c2.account", "c1.account")
	b, err := board.New(g.challenge, p.Trace, false)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"c1 reads the balance: 100.", "c2 reads the balance: 100.", "c1 writes 150 as the balance."}
	if !slices.Equal(b.Log, want) || b.Znodes != "Balance: 150" || p.Choices[0].Text != "c2: write 120" {
		t.Errorf("got the log %q, the state %q and the choices %v", b.Log, b.Znodes, p.Choices)
	}
	if s := scene.NewChallengeLayout(p.Trace, 0).End(p.From); !s.HasOnlyAccount() || s.Servers[0].Note != "balance 150" {
		t.Errorf("the picture has the servers %v", s.Servers)
	}
	p = playMoves(t, g, append(p.Moves, "c2.account")...)
	if !strings.Contains(p.Verdict[0], "the balance is 120, and should be 170") {
		t.Errorf("got the verdict %q", p.Verdict)
	}
}

func TestDepositPositions(t *testing.T) {
	g := newTestGame(t, "last-check")
	for moves, want := range map[string]string{
		"c1 c1":                          "read the balance",
		"c1 c1 c1.account":               "def holds",
		"c1 c1 c1.expiry c1.account":     "def holds", // the request waits for a connection
		"c1 c1 c1.account c1":            "write that balance",
		"c1 c1 c1.account c1 c1.account": "def release",
	} {
		code := playMoves(t, g, expand(moves)...).Code
		at := slices.IndexFunc(code, func(l CodeLine) bool { return slices.Contains(l.Clients, "c1") })
		if at < 0 || !strings.Contains(code[at].Text, want) {
			t.Errorf("after %s, c1 is not at %q: %v", moves, want, code)
		}
	}
}

func TestHintsWinEachChallenge(t *testing.T) {
	want := map[string]struct {
		par       int
		violation ViolationKind
	}{"queue-by-name": {4, TooManyHolders}, "persistent": {4, Stuck}, "queue-unseen": {7, Stuck},
		"queue-unchecked": {7, TooManyHolders}, "queue": {5, NeedsFencing}, "orphan": {5, Stuck}, "go-zookeeper": {9, Stuck},
		"one-znode": {10, TooManyHolders}, "no-lock": {4, LostUpdate}, "last-check": {11, LostUpdate}}
	for _, name := range allChallenges {
		g := newTestGame(t, name)
		p := playMoves(t, g)
		for p.Outlook == Winnable && len(p.Moves) < p.Par {
			best := p.Choices[slices.IndexFunc(p.Choices, func(c Choice) bool { return c.ID == p.Best })]
			if p.Nudge == "" || strings.Contains(p.Nudge, best.Client) || !strings.Contains(p.Hint, best.Text) {
				t.Errorf("%s: only the second hint should name the move: %q, %q", name, p.Nudge, p.Hint)
			}
			p = playMoves(t, g, append(p.Moves, p.Best)...)
		}
		if p.Outlook != Won || len(p.Moves) != want[name].par || p.Par != want[name].par || g.violationAfter(t, p.Moves) != want[name].violation {
			t.Errorf("%s: %v leads to %s with par %d: %q", name, p.Moves, p.Outlook, p.Par, p.Verdict)
		} else if _, err := p.Run.Link(0); err != nil {
			t.Errorf("%s: the winning run has no link: %v", name, err)
		}
		if _, err := scenarios.Lesson(g.challenge.Lesson); (err == nil) != (p.Lesson != "") {
			t.Errorf("%s: the label of the lesson is %q, and its error is %v", name, p.Lesson, err)
		}
	}
}

// expand turns "c1 c2.crash" into move IDs. A client's name alone stands for its request.
func expand(moves string) (ids []string) {
	for id := range strings.FieldsSeq(moves) {
		if !strings.Contains(id, ".") {
			id += ".request"
		}
		ids = append(ids, id)
	}
	return ids
}

func TestOtherRoutesAndDeadEnds(t *testing.T) {
	for _, test := range []struct{ name, win, deadEnd string }{
		{"queue-by-name", "c2 c2 c1 c1", "c1"},
		{"persistent", "c2 c1 c1 c2.release c2.crash", "c1 c2.crash"},
		{"queue-unseen", "c2 c2 c1 c1 c2.release c2 c1", "c1 c1 c2 c2 c2"},
		{"queue-unchecked", "c3 c3 c2 c2 c2 c1 c1 c1 c2.crash", "c1 c1 c1.crash"},
		{"queue", "c2 c2 c1 c1 c1 c2.expiry c1", "c1 c1 c1.expiry c1.reconnect"},
		{"orphan", "c1 c1.lost-reply c1.reconnect c1 c1 c1", "c1 c1"},
		{"one-znode", "c3 c3 c2 c2 c2 c3.release c3.lost-reply c2 c2 c3.reconnect c3 c1 c1", "c1.lost-reply"},
		{"no-lock", "c2.account c1.account c2.account c1.account", "c1.account c1.account"},
		{"last-check", "c2 c2 c2.account c2 c2.expiry c1 c1 c1.account c2.account c1 c1.account", "c1 c1 c1.account c1.expiry"},
		{"go-zookeeper", "c2 c2.lost-reply c2.reconnect c2 c2 c2 c1 c1 c1", "c1.lost-reply"},
	} {
		g := newTestGame(t, test.name)
		if p := playMoves(t, g, expand(test.win)...); p.Outlook != Won || p.Choices != nil {
			t.Errorf("%s: %s leads to %s, want a win", test.name, test.win, p.Outlook)
		}
		moves := expand(test.deadEnd)
		if p := playMoves(t, g, moves...); p.Outlook != DeadEnd || p.Best != "" {
			t.Errorf("%s: %s leads to %s, want a dead end", test.name, test.deadEnd, p.Outlook)
		}
		if p := playMoves(t, g, moves[:len(moves)-1]...); p.Outlook != Winnable {
			t.Errorf("%s: undoing the last move of %s leads to %s", test.name, test.deadEnd, p.Outlook)
		}
	}
}

func TestOnlyALineThatRanIsAtFault(t *testing.T) {
	for _, test := range []struct{ name, moves, want string }{
		{"queue-unchecked", "c1 c1 c2 c3 c3 c3 c2.crash", "wait(departure)"},
		{"queue-unchecked", "c1 c2 c3 c1 c3 c2.crash c3", ""},
		{"queue-unchecked", "c1 c1 c2 c2 c2 c3 c3 c2.crash c3", ""}, // only the crashed client has waited
		{"orphan", "c1.lost-reply c1.reconnect c1 c1 c1", "while attempt("},
	} {
		b := playMoves(t, newTestGame(t, test.name), expand(test.moves)...).Board
		got := ""
		for _, line := range b.Code(b.Breaking) {
			if line.AtFault || strings.Contains(line.Comment, "bug:") {
				got += line.String()
			}
		}
		if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("%s, %s: the line at fault is %q, want %q", test.name, test.moves, got, test.want)
		}
	}
}

// positionSample is the number of a game's positions that a test simulates.
const positionSample = 150

// TestPositionsArePlayable visits a sample of the positions of every challenge.
func TestPositionsArePlayable(t *testing.T) {
	tier.Slow(t)
	for _, name := range allChallenges {
		g := newTestGame(t, name)
		numbers, goal := map[string]int{}, NoViolation
		for _, path := range tier.Sample(t, positionSample, allPositions(g), name) {
			w, p := g.stateAfter(path), new(Position)
			if err := g.simulate(p, path); err != nil {
				t.Fatalf("%s after %v: %v", name, path, err)
			}
			// A client that stops releases its lock unasked, and a failure of that release has an entry of its own.
			isUnasked := func(entry string) bool { return strings.HasPrefix(entry[len("c1"):], "'s release fails") }
			if log := slices.DeleteFunc(board.Log(p.Trace), isUnasked); len(log) != len(path) || strings.ContainsAny(strings.Join(log, ""), "{…←✗") {
				t.Fatalf("%s after %v: want sentences for each move, got %q", name, path, log)
			}
			if v := g.violationIn(w); v.kind != NoViolation {
				if g.confirmWin(v, path) == nil {
					t.Fatalf("%s: %v does not win although %v", name, path, v.kind)
				}
				// The goal and the conclusion describe one violation. In queue-unchecked, the same bug can also break the order.
				if goal = cmp.Or(goal, v.kind); v.kind != goal && name != "queue-unchecked" {
					t.Fatalf("%s: %v wins because %v, but others because %v", name, path, v.kind, goal)
				}
				continue
			}
			var marked []string
			for _, line := range g.code(p.Trace) {
				marked = append(marked, line.Clients...)
			}
			for i, who := range g.plan.Processes {
				hasStopped := p.Trace.Head().Procs[i].Phase == trace.Failed // the log says so
				if c := w.clients[i]; (c.Busy || len(c.Holds) > 0) && !hasStopped && !slices.Contains(marked, who) {
					t.Fatalf("%s after %v: %s has no current line", name, path, who)
				}
			}
			seen := map[string]bool{}
			for _, c := range g.choices(w, p.Trace) {
				if seen[c.ID] || seen[c.Text] || strings.HasSuffix(c.Text, " ") {
					t.Fatalf("%s after %v: ambiguous choice %v", name, path, c)
				}
				seen[c.ID], seen[c.Text] = true, true
				// The unlisted go-zookeeper also has a move for each order of the children.
				if n := cmp.Or(numbers[c.ID], c.Number); n != c.Number || n > 9 && name != "go-zookeeper" || seen[fmt.Sprint(n)] {
					t.Fatalf("%s after %v: %v needs a digit of its own, and had %d before", name, path, c, n)
				}
				numbers[c.ID], seen[fmt.Sprint(c.Number)] = c.Number, true
			}
		}
	}
}

// allPositions returns the shortest path to each of a game's positions.
func allPositions(g *Game) [][]move {
	var paths [][]move
	states := newGraph(len(g.automata))
	states.add(g.stateAfter(nil), 0, move{})
	for state := 0; state < states.size; state++ {
		path := states.path(state)
		paths = append(paths, path)
		w := g.stateAfter(path)
		if g.violationIn(w).kind != NoViolation {
			continue
		}
		for _, mv := range g.enabledMoves(w, nil) {
			next := g.newWorld().copyFrom(w)
			g.apply(next, mv)
			states.add(next, state, mv)
		}
	}
	return paths
}

// Released links were played on the built-in locks, so a challenge's shorter code must offer the same moves, with the
// same events and wins, in every position.
func TestShortCodePlaysLikeTheReleasedLock(t *testing.T) {
	tier.Slow(t)
	describe := func(g *Game, path []move) string {
		w, p := g.stateAfter(path), new(Position)
		if err := g.simulate(p, path); err != nil {
			t.Fatalf("%s after %v: %v", g.challenge.Name, path, err)
		}
		text := fmt.Sprintln(g.violationIn(w).kind, g.enabledMoves(w, nil))
		c := p.Trace.Cursor()
		for e, ok := c.Next(); ok; e, ok = c.Next() {
			text += fmt.Sprintln(e.At, e.Kind, e.Node, e.Peer, e.Msg.Class, e.Msg.Op, e.Msg.Path, e.Msg.Err)
		}
		return text
	}
	for _, name := range []string{"queue-by-name", "persistent", "queue-unseen", "queue-unchecked", "queue"} {
		short := newTestGame(t, name)
		c := short.challenge
		released, err := NewGame(t.Context(), &catalog.Challenge{Name: name, Lock: c.Lock, Clients: c.Clients, Faults: c.Faults})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(released.close)
		for _, path := range tier.Sample(t, positionSample, allPositions(released), name) {
			if got, want := describe(short, path), describe(released, path); got != want {
				t.Fatalf("%s after %v:\n%s\nreleased:\n%s", name, path, got, want)
			}
		}
	}
}

func TestLimitIsNotADeadEnd(t *testing.T) {
	g := newTestGame(t, "queue-unchecked")
	g.options.MostStates = 5
	var p Position
	g.advise(&p, nil)
	if p.Outlook != Undecided || !strings.Contains(p.Verdict[0], "limit") {
		t.Errorf("got %s: %q", p.Outlook, p.Verdict)
	}
}

func TestImpossibleMoves(t *testing.T) {
	for moves, want := range map[string]string{
		"c3":                      `move 1, "c3.request", is not possible; expected one of c1.request, c2.request, c1.crash, c2.crash`,
		"c1 c1.crash c2.crash":    `move 3, "c2.crash", is not possible`,
		"c1 c1.crash c2 c2 c2.no": `move 5, "c2.no", comes after the end`,
	} {
		if _, err := newTestGame(t, "persistent").Play(t.Context(), expand(moves)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", moves, err, want)
		}
	}
}

// BenchmarkMove measures the response to a move in the largest challenge.
func BenchmarkMove(b *testing.B) {
	g := newTestGame(b, "queue-unchecked")
	for b.Loop() {
		playMoves(b, g, "c1.request")
	}
}
