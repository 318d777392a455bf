package check

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
)

var gameText = i18n.Area("challenge")

// A Position is what the player of a challenge sees after some moves. Its texts are in the display language.
type Position struct {
	Moves   []string `json:"moves"`   // IDs of the moves so far
	Par     int      `json:"par"`     // fewest moves that win from the start
	Score   string   `json:"score"`   // the moves so far, par, and the faults that are left
	Choices []Choice `json:"choices"` // the possible moves, with faults last; none after a win

	Outlook Outlook  `json:"outlook"`
	Verdict []string `json:"verdict"` // paragraphs that explain any outlook other than Winnable
	Best    string   `json:"best"`    // ID of the first move of a shortest win, if the outlook is Winnable
	Hint    string   `json:"hint"`    // a sentence that recommends Best
	Lesson  string   `json:"lesson"`  // label of the lesson to which a win leads

	Code   []CodeLine `json:"code"`
	Events []string   `json:"events"` // narration of the last move

	Trace *trace.Trace         `json:"-"` // the run so far
	From  int                  `json:"-"` // number of events before the last move
	Run   *scenarios.Recording `json:"-"` // recording of the violation, after a win
}

// Outlook says whether the player can still win.
type Outlook string

// These are the possible outlooks.
const (
	Winnable  Outlook = "winnable"
	Won       Outlook = "won"
	DeadEnd   Outlook = "dead-end"
	Undecided Outlook = "undecided"
)

// A Choice is a move that the player can make.
type Choice struct {
	ID     string `json:"id"`
	Client string `json:"client"`
	Text   string `json:"text"`
	Fault  bool   `json:"fault"`
}

// A CodeLine is a line of the lock's code, with the clients that are about to run it or are blocked in it.
type CodeLine struct {
	Text    string   `json:"text"`
	Clients []string `json:"clients"`
}

// Play returns the position after the moves with the given IDs. Any violation that the simulator
// reproduces wins. To undo a move, call Play without it.
func (g *Game) Play(ctx context.Context, moves []string) (*Position, error) {
	g.ctx = ctx
	defer g.close() // stops the clients' coroutines, which restart on demand
	path, win, err := g.parseMoves(moves)
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	p := &Position{Moves: append([]string{}, moves...), Par: g.par}
	if err := g.simulate(p, path); err != nil {
		return nil, err
	}
	w := g.stateAfter(path)
	p.Score, p.Code = g.score(p, w), g.code(p.Trace.Head())
	if win != nil {
		return p, p.setWin(g.challenge, win)
	}
	p.Choices = g.choices(w, p.Trace)
	g.advise(p, path)
	return p, ctx.Err()
}

func (p *Position) setWin(c *scenarios.Challenge, win *Finding) error {
	lesson, err := c.LessonPlan()
	if err != nil {
		return err
	}
	key := "lesson"
	if lesson.Mend.Ask != "" {
		key = "exercise"
	}
	p.Outlook = Won
	p.Run = win.Run
	p.Lesson = gameText.T(key, "title", i18n.Text(lesson.Scenario.Title))
	p.Verdict = []string{gameText.T("won", "n", len(p.Moves), "par", p.Par, "violation", win), i18n.JoinSentences(win.cause(), i18n.Text(c.Conclusion))}
	return nil
}

// simulate replays a path in the simulator, and stores the run and the narration of its last move in p.
func (g *Game) simulate(p *Position, path []move) error {
	r, err := g.newReplay(g.plan, &g.options, g.bounds, path)
	if err != nil {
		return err
	}
	defer r.close()
	r.startAll(func() bool { return false })
	lastMove := len(r.script)
	for _, mv := range path {
		lastMove = len(r.script)
		r.applyMove(mv)
	}
	run, err := scenarios.Simulate(g.plan.Setup(1, true), false) // unlike the replay, this run keeps its events
	if err != nil {
		return err
	}
	defer run.Close()
	p.Trace = run.Trace()
	for i := range r.script {
		if r.err == nil {
			r.err = run.Perform(&r.script[i])
		}
		if i < lastMove {
			p.From = p.Trace.Len()
		}
	}
	for line := range narrateFrom(p.Trace, p.From) {
		if line.Arrow != "→" { // a request is shown as a choice instead
			p.Events = append(p.Events, strings.Join(strings.Fields(line.Node+" "+line.Arrow+" "+line.Peer+" "+line.Text), " "))
		}
	}
	return r.err
}

func (g *Game) score(p *Position, w *world) string {
	score := gameText.T("score", "n", len(p.Moves), "par", p.Par)
	left := 0
	for _, n := range w.faultsLeft {
		left += int(n)
	}
	if g.options.Budget != (Budget{}) {
		score += "   " + gameText.T("faults", "n", left)
	}
	return score
}

func (g *Game) choices(w *world, t *trace.Trace) (all []Choice) {
	requests := map[string]story.Line{} // each client's latest request
	for line := range narrateFrom(t, 0) {
		if line.Arrow == "→" {
			requests[line.Node] = line
		}
	}
	for _, mv := range g.enabledMoves(w, nil) {
		who := g.plan.Processes[mv.client]
		_, isFault := mv.fault()
		text := gameText.T("move."+moveName(mv), "who", who, "request", requests[who].Text)
		if mv.kind == serve && mv.arg > 0 {
			text = gameText.T("move.reordered", "move", text, "n", mv.arg+1)
		}
		all = append(all, Choice{g.moveID(mv), who, text, isFault})
	}
	return all
}

// advise sets the outlook and the hint of a position that has not been won.
func (g *Game) advise(p *Position, path []move) {
	switch rest, doubt := g.shortestWin(path); {
	case rest != nil:
		p.Outlook, p.Best = Winnable, g.moveID(rest[0])
		best := slices.IndexFunc(p.Choices, func(c Choice) bool { return c.ID == p.Best })
		p.Hint = gameText.N("hint", len(rest), "move", p.Choices[best].Text)
	case doubt != nil:
		p.Outlook, p.Verdict = Undecided, []string{gameText.T("undecided", "why", doubt)}
	default:
		p.Outlook, p.Verdict = DeadEnd, []string{gameText.T("dead-end")}
	}
}

// code returns the lock's functions with the clients' positions. It omits comments, which would give the bug away, and
// adds a line before release for the clients that hold the lock.
func (g *Game) code(state *trace.State) (lines []CodeLine) {
	clientsAt := map[trace.Spot][]string{}
	holders := CodeLine{Text: gameText.T("holding")}
	for i, name := range g.plan.Processes {
		switch proc := state.Procs[i]; {
		case proc.Life == trace.Crashed:
		case proc.Phase == trace.Holding:
			holders.Clients = append(holders.Clients, name)
		case proc.Phase == trace.Acquiring || proc.Phase == trace.Releasing:
			clientsAt[state.Spots[i]] = append(clientsAt[state.Spots[i]], name)
		}
	}
	for _, line := range g.plan.Recipe.Listing() {
		switch text := strings.TrimRight(line.Code, " "); {
		case line.Number == 0 && lines != nil: // the heading of a loaded file
			lines = append(lines, CodeLine{Text: "# " + line.File})
		case strings.HasPrefix(text, "load("), strings.HasPrefix(text, "def "), strings.HasPrefix(text, " "):
			lines = append(lines, CodeLine{text, clientsAt[trace.Spot{File: line.File, Line: int32(line.Number)}]})
		}
	}
	release := slices.IndexFunc(lines, func(l CodeLine) bool { return strings.HasPrefix(l.Text, "def release(") })
	return slices.Insert(lines, max(release, 0), holders)
}
