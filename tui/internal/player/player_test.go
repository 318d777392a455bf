package player

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// A driver presses keys in a player and checks the screen after each.
type driver struct {
	t *testing.T
	m *Model
	// sent holds the messages that the player has sent to the app.
	sent []tea.Msg
	// updates counts the calls to update.
	updates int
}

// maxUpdates limits the messages that one driver sends, so that a loop that steps until some state is reached fails
// instead of hanging. It is a count rather than a time, so it does not depend on the machine's speed.
const maxUpdates = 5000

// update sends a message to the player, and fails the test if the driver has exceeded maxUpdates.
func (d *driver) update(msg tea.Msg) tea.Cmd {
	d.t.Helper()
	d.updates++
	if d.updates > maxUpdates {
		d.t.Fatalf("the expected state was not reached after %d messages:\n%s", maxUpdates, d.screen())
	}
	return d.m.Update(msg)
}

func openLesson(t *testing.T, lesson string, opts Options, params ...string) *driver {
	t.Helper()
	return openRecording(t, uitest.Record(t, lesson, params...), opts)
}

func openRecording(t *testing.T, rec *scenarios.Recording, opts Options) *driver {
	t.Helper()
	d := &driver{t: t, m: New(rec, opts)}
	d.m.panes.setTopologyVisible(false) // topology_test.go covers the other view
	d.m.SetSize(100, 30)
	return d
}

// press presses each key in turn and runs the resulting commands.
func (d *driver) press(keys ...string) *driver {
	d.t.Helper()
	for _, k := range keys {
		d.run(d.update(uitest.Key(k)))
		uitest.CheckSize(d.t, d.m.View(), d.m.w, d.m.h)
	}
	return d
}

// run runs a command and collects the messages meant for the app.
func (d *driver) run(cmd tea.Cmd) { d.sent = append(d.sent, runCmd(d.m, cmd)...) }

// runCmd runs a command, skipping timers, and returns the messages meant for the app.
func runCmd(m *Model, cmd tea.Cmd) []tea.Msg {
	if cmd == nil || m.autoplay.isOn || teatest.IsTimer(cmd) {
		return nil
	}
	switch msg := cmd().(type) {
	case nil:
	case tea.BatchMsg:
		var sent []tea.Msg
		for _, cmd := range msg {
			sent = append(sent, runCmd(m, cmd)...)
		}
		return sent
	case Quit, Compare, Continue, Link, course.Continue:
		return []tea.Msg{msg}
	default:
		return runCmd(m, m.Update(msg))
	}
	return nil
}

func (d *driver) screen() string { return uitest.Plain(d.m.View()) }

// content returns the screen without the key bar, which also depends on how the user reached the step.
func (d *driver) content() string {
	screen := d.screen()
	return screen[:strings.LastIndex(screen, "\n")]
}

// footer returns the key bar.
func (d *driver) footer() string { return strings.TrimPrefix(d.screen(), d.content()+"\n") }

// shows reports whether text is on the screen. A pane's title matches with or without the focus marker.
func (d *driver) shows(text string) bool {
	screen := d.screen()
	return strings.Contains(screen, text) || strings.Contains(strings.ReplaceAll(screen, "╭ ▸ ", "╭ "), text)
}

// expect asserts that each of the texts is on the screen.
func (d *driver) expect(texts ...string) *driver {
	d.t.Helper()
	for _, w := range texts {
		if !d.shows(w) {
			d.t.Fatalf("not on the screen: %q\n%s", w, d.screen())
		}
	}
	return d
}

// expectAbsent asserts that none of the texts is on the screen.
func (d *driver) expectAbsent(texts ...string) *driver {
	d.t.Helper()
	for _, w := range texts {
		if d.shows(w) {
			d.t.Fatalf("on the screen: %q\n%s", w, d.screen())
		}
	}
	return d
}
