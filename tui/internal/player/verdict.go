package player

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/keybar"
)

// A verdictScreen shows a verdict, and the board of the run that it is about. It hides the player's own run, which may
// seem to contradict the verdict.
type verdictScreen struct {
	baseOverlay
	exercise.AnswerVerdict
	board    *boardview.View // nil unless the board is shown
	replays  *replays        // of a pass; nil until they have been requested
	outdated bool            // the saved code is no longer the code that was judged
	hint     string          // the hint that the user has just asked for, or ""
	err      error           // why the code does not run, or nil

	// escapeLeaves is set if the user has come back from the screen to which Esc would lead. Esc then leaves the player,
	// so that it does not go round in circles.
	escapeLeaves bool
}

func (wb workbench) verdictScreen() *verdictScreen {
	b := wb.branch
	s := &verdictScreen{AnswerVerdict: wb.judge()}
	if b.verdict.err == nil && b.verdict.Stages == nil { // the check was not a grade
		s.Stages = nil
	}
	s.outdated = b.lockFile != "" && !b.verdict.judges(wb.files.savedCode())
	if s.Board != nil && s.Result != exercise.Passed {
		s.board = boardview.New(s.Board)
	}
	return s
}

// retranslate words the verdict in the display language, and keeps the move that the board shows.
func (s *verdictScreen) retranslate(from host) request {
	wb := from.workbench()
	if s.hint != "" {
		s.hint = wb.latestHint()
	}
	if s.err != nil {
		s.Headline = errorText(s.err)
		return nil
	}
	s.AnswerVerdict = wb.verdictScreen().AnswerVerdict
	s.replays = nil
	if s.board != nil {
		s.board.Run = s.Board
	}
	return nil
}

func (s *verdictScreen) isPass() bool { return s.Result == exercise.Passed && !s.outdated }

// shownBoard returns the board of the verdict's run if that is open, or else that of the replay, or nil.
func (s *verdictScreen) shownBoard() *boardview.View { return cmp.Or(s.board, s.replays.view()) }

func (*verdictScreen) screen() *keys.Screen { return keys.Board }

func (s *verdictScreen) keyHints(from host) []look.KeyHint {
	wb := from.workbench()
	var hints []look.KeyHint
	add := func(a keys.Action) { hints = append(hints, keybar.For(keys.Board, a)) }
	switch {
	case !s.isPass():
		add(keys.Proceed)
	case s.board != nil: // otherwise the band has the button
		hints = append(hints, keybar.Labelled(keys.Board, keys.Proceed, wb.continueLabel()))
	case s.Board != nil:
		add(keys.OpenBoard)
	}
	if s.board == nil && s.replays.hasSeveral() {
		add(keys.NextReplay)
	}
	board := s.shownBoard()
	if board != nil {
		hints = append(hints, keybar.ForPair(keys.Board, keys.Previous))
	}
	switch {
	case s.isPass():
		add(keys.Edit)
	case wb.branch.needsFix && wb.nextHint() != "":
		add(keys.Hint)
	case wb.branch.report(wb.look).HasSolution():
		add(keys.Solution)
	}
	if board != nil {
		toggle := board.ToggleHint(wb.height - 2)
		if isCoreKey := toggle == keybar.For(keys.Board, keys.Code); isCoreKey || !wb.item.Hides(course.Tools) {
			hints = append(hints, toggle)
		}
	}
	add(keys.Details)
	closing := keybar.Hints(keys.Board, keys.Help, keys.Leave)
	return append(hints[:min(len(hints), keybar.MaxHints-len(closing))], closing...)
}

func (s *verdictScreen) handleKey(from host, k tea.KeyPressMsg) request {
	wb := from.workbench()
	name := k.String()
	if board := s.shownBoard(); board != nil && board.Key(name) {
		if s.replays != nil {
			s.replays.stop()
		}
		return nil
	}
	switch action := keys.Board.ActionOf(name); action {
	case keys.NextReplay:
		if s.board == nil && s.replays.view() != nil {
			return command(s.play(s.replays.current + 1))
		}
	case keys.Proceed:
		return s.proceed(wb)
	case keys.Edit:
		return s.edit()
	case keys.OpenBoard:
		if s.Board != nil {
			s.board = boardview.New(s.Board)
		}
	case keys.OpenRun:
		if s.board != nil {
			return showRun{s.Run, s.board.Entry().To}
		}
	case keys.Confirm:
		return wb.confirmCounterexample()
	case keys.Details:
		return s.showDetails(wb)
	case keys.Hint:
		s.hint = wb.revealHint()
	case keys.Back:
		return s.back(wb)
	case keys.Leave:
		return playerAction(keys.Leave)
	default:
		return wb.exerciseRequest(action)
	}
	return nil
}

// handleHit shows the move of the board that the user has clicked.
func (s *verdictScreen) handleHit(hit click.Hit) {
	if s.board != nil {
		s.board.Click(hit)
	} else if view := s.replays.view(); view != nil {
		s.replays.stop()
		view.Click(hit)
	}
}

// back leaves the run of a note, or else the verdict. An exercise of the course hides its lesson, so it returns to the code.
func (s *verdictScreen) back(wb workbench) request {
	switch {
	case s.board != nil && s.Result == exercise.Passed:
		s.board = nil
		return nil
	case s.escapeLeaves:
		return leaveRun{}
	case wb.isCourseExercise():
		return backToCode{}
	}
	return dismiss{}
}

// proceed takes the next step after the verdict: onward after a pass, and otherwise back to the code.
func (s *verdictScreen) proceed(wb workbench) request {
	switch {
	case !s.isPass():
		return s.edit()
	case wb.isCourseExercise():
		return nextItem{}
	}
	return dismiss{}
}

// edit opens the editor at the marked line, or else at the error, if there is one.
func (s *verdictScreen) edit() request {
	if s.board == nil {
		return playerAction(keys.Edit)
	}
	return editLine{s.board.LineIn}
}

func (s *verdictScreen) details(wb workbench) []string {
	var all []string
	if wb.branch.needsFix {
		all = append(all, i18n.WithLabel(format(wb.look, "guide.task"), i18n.Text(wb.branch.rec.Plan.Exercise.Ask)), "")
	}
	if s.foldsNotes() {
		all = slices.Concat(all, s.Notes, []string{""})
	}
	return slices.Concat(all, s.Details)
}

// foldsNotes reports whether the screen only counts the notes, and leaves them to the details. A pass of every stage already
// states its scope, and several notes would bury it.
func (s *verdictScreen) foldsNotes() bool { return s.Stages != nil && len(s.Notes) > 1 }

func (s *verdictScreen) showDetails(wb workbench) request {
	return showPager{&pager{title: phraseOf(wb.look, "title.details"), maxWidth: 100, closeKey: keys.Board.Key(keys.Details),
		text: func(w int) []string {
			return look.Wrap(wb.look.Transliterate(strings.Join(s.details(wb), "\n")), w)
		}}}
}

func (s *verdictScreen) view(from host, w, h int) []string {
	wb := from.workbench()
	if board := s.shownBoard(); board != nil && wb.hasFoldedWindow {
		text := s.boardText(wb, chrome.RightWidth(w))
		if s.board != nil || text.MaxVerdictHeight <= h { // the notes on a pass matter more than its replay
			return board.RenderFolded(wb.look, w, h, text)
		}
	}
	text := s.boardText(wb, w)
	if s.board != nil {
		return s.board.Render(wb.look, w, h, text)
	}
	if replay := s.replays.view(); replay != nil && text.FitsWithReplay(h) {
		return replay.Render(wb.look, w, h, text)
	}
	room := max(0, h-len(text.Hint))
	return wb.look.FitAll(append(s.withoutBoard(wb, w, room), text.Hint...), w, h)
}

// withoutBoard renders only the verdict in h lines of w cells. It has a frame if that leaves room for all of it.
func (s *verdictScreen) withoutBoard(wb workbench, w, h int) []string {
	const border = 2
	if lines := s.boardText(wb, w-border).Verdict; len(lines)+border <= h {
		return wb.look.Box(format(wb.look, "title.verdict"), lines, w, h, false)
	}
	return wb.look.FitAll(s.boardText(wb, w).Verdict, w, h)
}

// boardText renders the verdict, the caption of any replay, and the hint in lines of w cells.
func (s *verdictScreen) boardText(wb workbench, w int) boardview.Text {
	prose := chrome.ProseWidth(w - 2)
	text := boardview.Text{Verdict: look.Indent(s.text(wb, prose)), Hint: look.Indent(drawHint(wb.look, s.hint, prose))}
	if s.board != nil {
		return text
	}
	if s.isPass() {
		text.Verdict = append(s.band(wb, w), text.Verdict...)
	}
	if s.replays.view() != nil {
		text.MaxVerdictHeight = len(text.Verdict) + s.replays.maxCaptionHeight(wb.look, prose)
		text.Verdict = append(text.Verdict, look.Indent(s.replays.caption(wb.look, s.replays.current, prose))...)
	}
	return text
}

// continueLabel says what Enter does after a pass.
func (t task) continueLabel() string {
	if t.isCourseExercise() {
		return course.ContinueLabel()
	}
	return keytext.Label("continue")
}

// band announces a pass, with the button that continues.
func (s *verdictScreen) band(wb workbench, w int) []string {
	button := chrome.Button(wb.look, wb.continueLabel(), w/2)
	return chrome.BandWithButton(wb.look, s.Headline, button, w)
}

// text renders the verdict in lines of at most w cells.
func (s *verdictScreen) text(wb workbench, w int) (lines []string) {
	add := func(role look.Role, text string) {
		if text == "" {
			return
		}
		for _, line := range wrapWithSource(wb.look.Transliterate(text), w) {
			lines = append(lines, wb.look.Paint(role, line))
		}
	}
	if s.outdated {
		add(look.Waiter, format(wb.look, "verdict.outdated"))
	}
	if s.board != nil && s.Result == exercise.Passed { // the run is about the note, not about the pass
		add(look.Waiter, "! "+i18n.JoinSentences(s.Board.Headline, s.Board.Cause))
		return lines
	}
	if s.board != nil && s.Stages != nil {
		lines = append(lines, wb.stageStrip(s.Stages, w))
	}
	if role, sign := resultStyle(wb.look, s.Result); !s.isPass() { // a pass has a band
		add(role, sign+" "+s.Headline)
	}
	add(look.Normal, s.Cause)
	add(look.Faint, exercise.Preparation(wb.branch.rec.Plan, s.Stages))
	notes := s.Notes
	if s.foldsNotes() {
		notes = []string{format(wb.look, "verdict.notes", "n", strconv.Itoa(len(notes)))}
	}
	for _, note := range notes {
		add(look.Waiter, "! "+note)
	}
	if s.err == nil {
		recipe := wb.branch.verdict.plan().Recipe
		for _, warning := range recipe.Warnings() {
			if isBesideCode := s.board != nil && warning.File == recipe.Sources[0].File; !isBesideCode {
				add(look.Waiter, "! "+i18n.Diagnostic(exercise.ErrorMessage(warning)))
			}
		}
	}
	for _, note := range s.replays.notes() {
		add(look.Waiter, "! "+note)
	}
	if s.shownBoard() == nil && s.Stages != nil {
		lines = append(lines, "")
		for _, stage := range s.Stages {
			role, sign := resultStyle(wb.look, stage.Result)
			add(role, sign+" "+stage.String())
		}
	}
	return lines
}

func resultStyle(l *look.Look, r exercise.Result) (role look.Role, sign string) {
	switch r {
	case exercise.Passed:
		return look.Holder, l.Signs.Recovery
	case exercise.Failed:
		return look.Bad, l.Signs.Fault
	case exercise.Inconclusive:
		return look.Note, "?"
	}
	return look.Faint, "-"
}

// stageStrip renders the result of each stage on one line of at most w cells, with the name of the current stage.
func (t task) stageStrip(stages []exercise.Stage, w int) string {
	var line strings.Builder
	line.WriteString(format(t.look, "verdict.stages"))
	for _, stage := range stages {
		role, sign := resultStyle(t.look, stage.Result)
		line.WriteString("  " + t.look.Paint(role, strconv.Itoa(stage.Number)+" "+sign))
	}
	current := stages[t.stage()]
	name := format(t.look, "verdict.stage", "n", strconv.Itoa(current.Number), "name", i18n.Text(current.Name))
	return t.look.Cut(line.String()+"   "+t.look.Paint(look.Title, name), w)
}
