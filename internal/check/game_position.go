package check

import (
	"cmp"
	"context"
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/internal/course/board"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

var gameText = i18n.Area("challenge")

// A Position is what the player of a challenge sees after some moves. Its texts are in the display language.
type Position struct {
	Moves   []string `json:"moves"`   // IDs of the moves so far
	Par     int      `json:"par"`     // fewest moves that win from the start
	Score   string   `json:"score"`   // the moves so far, par, and the faults that are left
	Choices []Choice `json:"choices"` // the possible moves, by number; none after a win

	Outlook Outlook  `json:"outlook"`
	Verdict []string `json:"verdict"` // explains any outlook other than Winnable; a spoiler while Choices remain
	Best    string   `json:"best"`    // ID of the first move of a shortest win, if the outlook is Winnable
	Hint    string   `json:"hint"`    // a sentence that recommends Best, or says why there is none
	Nudge   string   `json:"nudge"`   // a first hint, which does not name the move; never empty before a win
	Lesson  string   `json:"lesson"`  // label of the lesson to which a win leads, or ""

	Code   []CodeLine `json:"code"`
	Events []string   `json:"events"` // narration of the last move

	Trace *trace.Trace         `json:"-"` // the run so far
	From  int                  `json:"-"` // number of events before the last move
	Run   *scenarios.Recording `json:"-"` // recording of the violation, after a win
	Board *board.Run           `json:"-"` // the run that won, with the challenge's conclusion as its cause; nil before a win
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
	Number int    `json:"number"` // counts from 1, and is the same in every position, so a list may have gaps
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
	p.Score = g.score(p, w)
	p.Code = g.code(p.Trace)
	if win != nil {
		return p, p.setWin(g.challenge, win)
	}
	p.Choices = g.choices(w, p.Trace)
	g.advise(p, path)
	p.Nudge = cmp.Or(p.Nudge, p.Hint)
	return p, ctx.Err()
}

func (p *Position) setWin(c *catalog.Challenge, win *Counterexample) (err error) {
	p.Outlook = Won
	p.Run = win.Run
	explanation := i18n.Text(c.Conclusion)
	if win.Kind == Stuck { // any other cause repeats the log with times, and a game has no clock
		explanation = i18n.JoinSentences(win.ending(), explanation)
	}
	v := win.locate()
	p.Board = board.NewWin(win.Run.Plan, p.Trace)
	p.Board.Headline = v.headline
	p.Board.Cause = i18n.Text(c.Conclusion)
	p.Verdict = []string{gameText.T("won", "n", len(p.Moves), "par", p.Par, "violation", win), explanation}
	if win.Kind == LostUpdate {
		account := view.AccountAt(p.Trace, p.Trace.Len())
		p.Verdict[0] = gameText.T("won.account", "n", len(p.Moves), "par", p.Par, "balance", account.Holds, "due", account.Due)
	}
	p.Lesson, err = lessonLabel(c)
	return err
}

// lessonLabel returns the label of a challenge's lesson, or "" if it has none.
func lessonLabel(c *catalog.Challenge) (string, error) {
	if c.Lesson == "" {
		return "", nil
	}
	lesson, err := board.LessonPlan(c)
	if err != nil {
		return "", err
	}
	key := "lesson"
	if lesson.Exercise.Ask != "" {
		key = "exercise"
	}
	return gameText.T(key, "title", i18n.Text(lesson.Scenario.Title)), nil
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
	run, err := scenarios.Simulate(g.plan.Setup(1, true)) // unlike the replay, this run keeps its events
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
	log := board.Log(p.Trace)
	p.Events = log[max(0, len(log)-1):]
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
	for _, mv := range g.enabledMoves(w, nil) {
		who := g.plan.Processes[mv.client]
		_, isFault := mv.fault()
		text := gameText.T("move."+moveName(mv), "who", who, "request", board.Request(t, who))
		if mv.kind == serve && mv.arg > 0 {
			text = gameText.T("move.reordered", "move", text, "n", mv.arg+1)
		}
		all = append(all, Choice{g.moveID(mv), who, text, isFault, g.moveNumber(mv)})
	}
	slices.SortStableFunc(all, func(a, b Choice) int { return a.Number - b.Number })
	return all
}

// moveNumber returns a number that depends only on the move. Each client has one for its next request or release, and
// one for each kind of fault. Reconnections and the rarer moves follow.
func (g *Game) moveNumber(mv move) int {
	rows := []moveKind{serve}
	for f, n := range g.options.Budget {
		if n > 0 {
			rows = append(rows, injections[f])
		}
	}
	rows = append(rows, reconnect, expireSession, fire)
	row := max(0, slices.Index(rows, mv.kind)) // a release or an access to the account takes the place of a request
	if mv.hasAlternatives() {
		row += int(mv.arg) * len(rows)
	}
	return row*len(g.plan.Processes) + int(mv.client) + 1
}

// advise sets the outlook and the hint of a position that has not been won.
func (g *Game) advise(p *Position, path []move) {
	switch rest, doubt := g.shortestWin(path); {
	case rest != nil:
		p.Outlook = Winnable
		p.Best = g.moveID(rest[0])
		best := slices.IndexFunc(p.Choices, func(c Choice) bool { return c.ID == p.Best })
		p.Nudge = gameText.T("nudge", "text", gameText.T("nudge."+g.challenge.Name))
		p.Hint = gameText.N("hint", len(rest), "move", p.Choices[best].Text)
	case doubt != nil:
		p.Outlook = Undecided
		p.Hint = gameText.T("undecided", "why", doubt)
		p.Verdict = []string{p.Hint}
	default:
		p.Outlook = DeadEnd
		p.Hint = gameText.T("dead-end")
		p.Verdict = []string{p.Hint}
	}
}

// code returns the lock's functions with the clients' positions.
func (g *Game) code(t *trace.Trace) (lines []CodeLine) {
	for _, line := range board.Listing(g.plan, t, false) {
		lines = append(lines, CodeLine{line.String(), line.Clients})
	}
	return lines
}
