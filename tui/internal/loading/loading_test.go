package loading

import (
	"context"
	"errors"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func newHerdModel(t *testing.T, ctx context.Context, n string) *Model {
	t.Helper()
	s, err := scenarios.Lesson("herd")
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(map[string]string{"n": n})
	if err != nil {
		t.Fatal(err)
	}
	return New(ctx, plan, 1, &look.Look{Signs: look.Unicode})
}

func TestRecordSendsDone(t *testing.T) {
	m := newHerdModel(t, t.Context(), "5")
	done := m.record().(Done)
	if done.Err != nil || done.Of != m || len(done.Rec.Result.Acquired) != 5 {
		t.Errorf("got %+v", done)
	}
	if cmd := m.Update(tick{m}); cmd != nil {
		t.Error("ticks continue after recording has finished")
	}
}

func TestCancel(t *testing.T) {
	for _, key := range []string{"esc", "q", "ctrl+c"} {
		m := newHerdModel(t, t.Context(), "20000")
		if m.Update(tick{m}) == nil {
			t.Error("no tick was scheduled")
		}
		m.Update(uitest.Key("x"))
		m.Update(uitest.Key(key))
		if done := m.record().(Done); !errors.Is(done.Err, context.Canceled) || done.Rec != nil {
			t.Errorf("%s: got %v", key, done.Err)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	m := newHerdModel(t, ctx, "20000")
	cancel()
	if done := m.record().(Done); !errors.Is(done.Err, context.Canceled) {
		t.Errorf("a signal: got %v", done.Err)
	}
}

func TestView(t *testing.T) {
	m := newHerdModel(t, t.Context(), "5")
	for _, size := range [][2]int{{80, 24}, {60, 18}, {3, 2}, {1, 1}, {0, 0}} {
		m.SetSize(size[0], size[1])
		uitest.CheckSize(t, m.View(), size[0], size[1])
	}
	m.SetSize(80, 24)
	if s := uitest.Plain(m.View()); !strings.Contains(s, "Running: 0 events so far") || !strings.Contains(s, "q cancel") {
		t.Errorf("the screen is\n%s", s)
	}
	if m.Update(tea.WindowSizeMsg{}) != nil {
		t.Error("an unrelated message returned a command")
	}
}

func TestLargeRunNamesCheaperCommand(t *testing.T) {
	m := newHerdModel(t, t.Context(), "20000")
	m.SetSize(200, 24)
	for events, want := range map[int64]bool{caveat.LargeRunEvents - 1: false, caveat.LargeRunEvents: true} {
		m.events.Store(events)
		screen := uitest.Plain(m.View())
		if got := strings.Contains(screen, "run herd --set n=20000 --seed 1 --quiet"); got != want {
			t.Errorf("after %d events, the screen is\n%s", events, screen)
		}
	}
	m.events.Store(caveat.LargeRunEvents)
	for _, size := range [][2]int{{60, 18}, {120, 12}, {3, 2}, {1, 1}, {0, 0}} {
		m.SetSize(size[0], size[1])
		uitest.CheckSize(t, m.View(), size[0], size[1])
	}
}
