package page

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
	"lockstep/trace"
)

// showcase is the data for the comparison of two locks at the top of the index page. The script js/index.js displays it.
type showcase struct {
	Sizes    []int             `json:"sizes"` // the numbers of clients that the user can choose from
	Locks    []showcaseLock    `json:"locks"`
	Ratios   []string          `json:"ratios"` // compares the totals at each size
	Messages map[string]string `json:"say"`
}

// showcaseLock holds the cost and the animation of one lesson at each of the showcase's sizes.
type showcaseLock struct {
	Name     string      `json:"name"`
	Page     string      `json:"page"`
	Title    string      `json:"title"`
	Messages []int       `json:"messages"`
	Requests []int       `json:"requests"`
	Films    []*svg.Film `json:"films"`
	Bars     []*svg.Film `json:"bars"` // the cost of each release

	Narration   [][]string      `json:"narration"`   // of each film's frames
	Conclusions []pagedata.Line `json:"conclusions"` // the lesson's summary at each size

	costs []*releasecost.Run
}

func newShowcase(ctx context.Context, suffix string) (*showcase, error) {
	// With fewer clients there is no herd to see: a release wakes at most two.
	s := &showcase{Sizes: []int{4, 5, 10, 20, 30, 50, 75, 100}, Messages: msg.All()}
	for _, name := range []string{"herd", "queue"} {
		lesson, err := scenarios.Lesson(name)
		if err != nil {
			return nil, err
		}
		l := showcaseLock{Name: name, Page: name + suffix, Title: i18n.Text(lesson.Title)}
		for _, n := range s.Sizes {
			plan, err := lesson.Bind(map[string]string{"n": strconv.Itoa(n)})
			if err != nil {
				return nil, err
			}
			rec, err := scenarios.Record(ctx, plan, 0, nil, nil)
			if err != nil {
				return nil, err
			}
			film, narration, err := firstHandover(rec)
			if err != nil {
				return nil, err
			}
			costs, err := releasecost.Of(ctx, rec.Trace)
			if err != nil {
				return nil, err
			}
			l.costs = append(l.costs, costs)
			l.Messages = append(l.Messages, costs.Total.Messages)
			l.Requests = append(l.Requests, costs.Total.Requests)
			l.Films = append(l.Films, film)
			l.Narration = append(l.Narration, narration)
			l.Conclusions = append(l.Conclusions, pagedata.Parts(walkthrough.New(rec, pagedata.Look).Summary(true)))
		}
		s.Locks = append(s.Locks, l)
	}
	for size := range s.Sizes {
		s.addBars(size)
	}
	return s, nil
}

// addBars draws the releases of all locks on one scale, and states their ratio. size is an index in s.Sizes.
func (s *showcase) addBars(size int) {
	const height = 240
	var runs []*releasecost.Run
	var totals []releasecost.Total
	for _, l := range s.Locks {
		runs = append(runs, l.costs[size])
		totals = append(totals, releasecost.Total{Name: msg.T("index.lock." + l.Name), Cost: l.costs[size].Total})
	}
	for i, run := range runs {
		bars := svg.ReleaseBars{Run: run, Scale: releasecost.Scale(runs...)}
		s.Locks[i].Bars = append(s.Locks[i].Bars, svg.FilmOf(bars.Draw(svg.Narrow, height)))
	}
	headline, _, parts := releasecost.Ratio(totals...)
	s.Ratios = append(s.Ratios, i18n.JoinSentences(msg.T("index.ratio", "n", s.Sizes[size], "ratio", headline), parts))
}

// firstHandover returns a film of the release that the lesson's first quiz question is about. Its three frames show the
// state before the release, once the notifications have been sent, and once the clients have reacted. Each has
// the narration that the terminal gives for the events that lead to it.
func firstHandover(rec *scenarios.Recording) (film *svg.Film, narration []string, err error) {
	answered := slices.IndexFunc(rec.Steps(), func(s scenarios.Step) bool { return len(s.Answers) > 0 })
	if answered < 0 {
		return nil, nil, fmt.Errorf("lesson %s has no quiz question to illustrate", rec.Plan.Scenario.Name())
	}
	before, after := rec.Questions[0].Event, rec.Steps()[answered].End
	cursor := rec.Trace.Cursor()
	notified := scene.AllNotified(rec.Trace, before, after)
	layout, film := scene.NewLayout(rec.Trace).WithCost(), svg.NewFilm(svg.Half)
	moment := &pane.Moment{Rec: rec, Cursor: cursor, Look: pagedata.Look, Narrator: story.Of(rec.Trace), Follow: trace.NoNode,
		From: rec.Steps()[rec.StepOf(before-1)].From}
	shown, label := before, pane.MessageLabeler(rec.Trace)
	for _, n := range []int{before, notified, after} {
		cursor.Seek(n)
		frame := layout.At(cursor, before)
		frame.ShowRelease(frame.Release)
		moving := rec.Trace.Cursor()
		moving.Seek(n)
		svg.AddStep(svg.Step{Scene: frame, Hops: scene.Hops(cursor, shown), Lead: trace.NoNode, Label: label}, moving, film)
		shown = n
		narration = append(narration, pane.NewWhy().Text(moment))
		moment.From = max(n, before+1) // leaves out the question
	}
	return film, narration, nil
}
