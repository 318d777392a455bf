package player

import (
	"context"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/board"
	"lockstep/internal/course/survival"
	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/boardview"
)

// replays holds the runs that show a right answer surviving its faults. They play by themselves until the user steps.
type replays struct {
	all     []survival.Replay // empty until they have been computed
	current int
	board   *boardview.View

	failures []string // why other runs cannot be shown

	tick int // identifies the timer that may advance the replay
}

// replaysMsg delivers the replays for a request.
type replaysMsg struct {
	screen   *verdictScreen
	replays  *replays
	all      []survival.Replay
	failures []string
}

// replayTick advances a replay by one move.
type replayTick struct {
	screen  *verdictScreen
	replays *replays
	id      int
}

// requestReplays computes the replays of a pass in the background, unless that has been requested.
func (s *verdictScreen) requestReplays(ctx context.Context, t task) tea.Cmd {
	if s.replays != nil || !s.isPass() || !t.isExercise() {
		return nil
	}
	pending, plan := &replays{}, t.branch.verdict.plan()
	s.replays = pending
	return func() tea.Msg {
		all, failures := survival.Of(ctx, plan)
		return replaysMsg{s, pending, all, failures}
	}
}

func (s *verdictScreen) startReplays(msg replaysMsg) tea.Cmd {
	if s.replays != msg.replays {
		return nil
	}
	s.replays.all = msg.all
	s.replays.failures = msg.failures
	if msg.all == nil {
		return nil
	}
	return s.play(0)
}

// play starts the replay with index i, or the first if there is no such replay.
func (s *verdictScreen) play(i int) tea.Cmd {
	r := s.replays
	r.current = i % len(r.all)
	var series []*board.Run
	for _, each := range r.all {
		series = append(series, each.Board)
	}
	r.board = boardview.NewReplay(series[r.current], series)
	r.board.Move = r.all[r.current].First
	return s.scheduleTick()
}

func (s *verdictScreen) scheduleTick() tea.Cmd {
	const perMove, perSentence = 900 * time.Millisecond, 4 * time.Second
	r := s.replays
	r.stop()
	delay, tick := perMove, replayTick{s, r, r.tick}
	if r.hasEnded() {
		if r.current == len(r.all)-1 {
			return nil
		}
		delay = perSentence
	}
	return tea.Tick(delay, func(time.Time) tea.Msg { return tick })
}

// advance shows the next move, or starts the next replay. It stops if the replay is no longer in sight.
func (s *verdictScreen) advance(t replayTick, isInFront bool) tea.Cmd {
	r := s.replays
	isHidden := !isInFront || s.board != nil
	if r != t.replays || r.tick != t.id || isHidden {
		return nil
	}
	if r.hasEnded() {
		return s.play(r.current + 1)
	}
	r.board.Move++
	return s.scheduleTick()
}

// hasEnded reports whether the replay has reached the move that bears out its sentence.
func (r *replays) hasEnded() bool { return r.board.Move >= r.board.Run.Opening }

// stop cancels the pending tick.
func (r *replays) stop() { r.tick++ }

// view returns the board of the current replay, or nil. r may be nil.
func (r *replays) view() *boardview.View {
	if r == nil {
		return nil
	}
	return r.board
}

// notes returns a sentence for each error that stopped a replay. r may be nil.
func (r *replays) notes() []string {
	if r == nil {
		return nil
	}
	return r.failures
}

// hasSeveral reports whether there is another replay to turn to. r may be nil.
func (r *replays) hasSeveral() bool { return r != nil && len(r.all) > 1 }

// caption renders the stage and the sentence of the replay with index i in lines of at most w cells.
func (r *replays) caption(l *look.Look, i, w int) []string {
	now := r.all[i]
	lead := format(l, "replay.lesson")
	if now.Stage != "" {
		lead = format(l, "replay.stage", "n", strconv.Itoa(i+1), "of", strconv.Itoa(len(r.all)), "name", now.Stage)
	}
	return append(l.Wrap(look.Faint, lead, w), l.Wrap(look.Normal, l.Transliterate(now.Sentence), w)...)
}

// maxCaptionHeight returns the number of lines of the longest caption.
func (r *replays) maxCaptionHeight(l *look.Look, w int) (h int) {
	for i := range r.all {
		h = max(h, len(r.caption(l, i, w)))
	}
	return h
}
