// Package lapse plays a long step as a short time-lapse. The user's position moves at once, and the screen catches up, so a
// key always acts on the end of the step.
//
// Time passes as it did in the run, or faster if the step would take more than 8 seconds. Parts in which nothing moves are
// skipped. The player shows each sentence when its event happens, and the result of a prediction at the end of the step. If a
// question or the summary is due there, a key that interrupts the time-lapse only shows it.
//
// A [Clock] says how far the time-lapse has come, and a [Span] finds that moment in a trace.
package lapse

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/trace"
	"lockstep/tui/internal/click"
)

const frameInterval = time.Second / 15

// A Clock paces a time-lapse by the wall clock, so a slow machine drops frames. The zero value is stopped.
type Clock struct {
	run      *run // nil if the clock is stopped
	progress float64
}

// A run is one use of a clock. Its address identifies its ticks, because those of an earlier run or of another screen may
// still arrive.
type run struct {
	start    time.Time
	duration time.Duration
}

// A Tick is the message that advances a clock.
type Tick struct {
	Of       Clock // the clock when it scheduled the tick
	Progress float64
}

// Start starts a time-lapse that lasts for d. The clock stays stopped if d has no room for a second frame.
func (c *Clock) Start(d time.Duration) tea.Cmd {
	c.Stop()
	if d <= frameInterval {
		return nil
	}
	c.run = &run{start: time.Now(), duration: d}
	return c.nextTick()
}

func (c *Clock) nextTick() tea.Cmd {
	of := *c
	return tea.Tick(frameInterval, func(now time.Time) tea.Msg {
		return Tick{of, float64(now.Sub(of.run.start)) / float64(of.run.duration)}
	})
}

// Stop ends the time-lapse, if there is one.
func (c *Clock) Stop() { *c = Clock{} }

// Running reports whether a time-lapse is in progress.
func (c *Clock) Running() bool { return c.run != nil }

// Progress returns the fraction of a running time-lapse that has passed, in the range [0, 1).
func (c *Clock) Progress() float64 { return c.progress }

// Update advances the clock on its tick, and stops it on a key or a click. The caller must still handle that input.
func (c *Clock) Update(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case tea.KeyPressMsg, tea.MouseClickMsg, tea.MouseWheelMsg, click.Hit:
		c.Stop()
	case Tick:
		return c.advance(msg)
	}
	return nil
}

func (c *Clock) advance(t Tick) tea.Cmd {
	if !c.Running() || t.Of.run != c.run {
		return nil
	}
	if t.Progress >= 1 {
		c.Stop()
		return nil
	}
	c.progress = t.Progress
	return c.nextTick()
}

// A RunClock estimates the time of a live run between its events. The zero value is ready to use.
type RunClock struct {
	start time.Time // the latest wall-clock time at which the run can have started
}

// Now returns the time of a run whose latest event, as of the given wall-clock time, happened at latest. Events are seen after
// they happen, so the result is never ahead of the run.
func (c *RunClock) Now(latest trace.Time, wall time.Time) trace.Time {
	if start := wall.Add(-time.Duration(latest)); c.start.IsZero() || start.Before(c.start) {
		c.start = start
	}
	return trace.Time(wall.Sub(c.start))
}
