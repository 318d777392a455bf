package tui

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
)

// Real begins a run of a plan on real servers, and starts them if need be, which takes some seconds: say is told
// how far it is. Whoever gets the run calls end when nobody looks at it any more.
type Real func(ctx context.Context, p *scenarios.Plan, say func(string)) (run *scenarios.Live, end func(), err error)

// visit is the run on real servers that there is, or was last. It ends aside when its screen is left, and at the
// latest with the program.
type visit struct {
	sync.Mutex
	end  func() // may be called again, and then waits for the end
	over bool   // no other begins
}

func (v *visit) begin(real func() (*scenarios.Live, func(), error)) (*scenarios.Live, error) {
	v.Lock()
	defer v.Unlock()
	if v.over {
		return nil, context.Canceled
	}
	if v.end != nil {
		v.end()
	}
	run, end, err := real()
	if v.end = nil; err == nil {
		v.end = sync.OnceFunc(end)
	}
	return run, err
}

// close ends the run, and waits until nothing is left of it.
func (v *visit) close() {
	v.Lock()
	defer v.Unlock()
	if v.over = true; v.end != nil {
		v.end()
	}
}

// starting is on the screen until a run on real servers has begun.
type starting struct {
	app    *App
	plan   *scenarios.Plan
	ctx    context.Context
	cancel context.CancelFunc
	said   atomic.Value // string
	begun  time.Time
	w, h   int
}

// begun tells that a run on real servers has begun, or why not.
type begun struct {
	of  *starting
	run *scenarios.Live
	err error
}

// clock makes a screen that waits look how long it has been.
type clock struct{ of *starting }

func (a *App) start(p *scenarios.Plan) tea.Cmd {
	s := &starting{app: a, plan: p, begun: time.Now()}
	s.ctx, s.cancel = context.WithCancel(a.ctx)
	s.said.Store(messages.T("starting"))
	return a.push(s)
}

func (s *starting) Init() tea.Cmd { return tea.Batch(s.begin, s.tick()) }

func (s *starting) begin() tea.Msg {
	run, err := s.app.visit.begin(func() (*scenarios.Live, func(), error) {
		return s.app.opts.Real(s.ctx, s.plan, func(text string) { s.said.Store(text) })
	})
	return begun{s, run, err}
}

func (s *starting) tick() tea.Cmd {
	return tea.Tick(100*time.Millisecond, func(time.Time) tea.Msg { return clock{s} })
}

// Busy reports that Ctrl-C stops the start rather than the program.
func (s *starting) Busy() bool { return true }

func (s *starting) Update(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case clock:
		if msg.of == s {
			return s.tick()
		}
	case tea.KeyMsg:
		switch msg.String() {
		case "esc", "q", "ctrl+c":
			s.cancel()
		}
	}
	return nil
}

func (s *starting) SetSize(w, h int) { s.w, s.h = w, h }

func (s *starting) View() string {
	l := s.app.look
	lines := make([]string, s.h)
	if s.h > 0 {
		lines[0] = " " + l.Paint(look.Title, i18n.Text(s.plan.Scenario.Title))
		lines[s.h/2] = " " + fmt.Sprintf("%s, %d s", s.said.Load(), int(time.Since(s.begun).Seconds()))
		lines[s.h-1] = " " + l.Paint(look.Key, "esc") + " " + l.Paint(look.Faint, messages.T("stop"))
	}
	return strings.Join(l.FitAll(lines, s.w, s.h), "\n")
}

// started goes on to the run, or back to the lessons, which say why there is none.
func (a *App) started(b begun) tea.Cmd {
	if b.err == nil && b.of.ctx.Err() != nil { // it was stopped at the last moment
		go a.visit.end()
		b.err = context.Canceled
	}
	if b.err != nil {
		b.of.cancel()
		cmd := a.pop()
		if !errors.Is(b.err, context.Canceled) {
			a.browser.Tell(b.err.Error())
		}
		return cmd
	}
	a.screens = a.screens[:len(a.screens)-1]
	a.lesson = ""
	l := a.live(b.run)
	l.end = a.visit.end
	return a.push(l)
}
