package backend

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/scenarios"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// An existing ensemble has its own tick and its own limits on session timeouts, so a run can wait for an expiry far
// longer than its scenario intends.

const (
	noticeableDelay = 10 * time.Second // a longer delay is announced
	maxDelay        = 10 * time.Minute // a run with a longer delay is not started

	queryTimeout    = 3 * time.Second // for the "conf" command
	forecastTimeout = 5 * time.Second // for the simulations that predict the delay
)

// A delayError reports that the servers' timing would delay a run by more than maxDelay.
type delayError struct{ error }

// reportedTick returns the tickTime that a server of the existing ensemble states, or 0 if none does. By default,
// servers do not allow the "conf" command, so a failure is no error.
func (t *Target) reportedTick(ctx context.Context) time.Duration {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	ticks := make(chan time.Duration, len(t.addrs))
	for _, addr := range t.addrs {
		go func() {
			answer, _ := t.Dialer.Query(ctx, zkclient.WithPort(addr), "conf")
			ticks <- parseTick(answer)
		}()
	}
	for range t.addrs {
		if tick := <-ticks; tick > 0 {
			return tick
		}
	}
	return 0
}

// parseTick returns the tickTime in an answer to the "conf" command, or 0.
func parseTick(answer string) time.Duration {
	for line := range strings.Lines(answer) {
		value, ok := strings.CutPrefix(strings.TrimSpace(line), "tickTime=")
		if ms, err := strconv.ParseInt(value, 10, 32); ok && err == nil && ms > 0 {
			return time.Duration(ms) * time.Millisecond
		}
	}
	return 0
}

// checkTiming logs how the servers' timing differs from the scenario's, if that affects the run. It returns a
// delayError instead if the run would take far longer than intended.
func (r *existingRun) checkTiming(ctx context.Context, p *scenarios.Plan, s scenarios.Setup) error {
	actual := r.Timing()
	intended := zk.Timing{Tick: s.Tick, Timeout: s.TimeoutRange.Negotiate(s.Timeout, s.Tick)}
	var sentences []string
	if actual.Timeout != intended.Timeout {
		sentences = append(sentences, describeChange("timing.timeout", actual.Timeout, intended.Timeout))
	}
	if actual.Tick != intended.Tick {
		key := "timing.tick.estimated"
		if r.ReportsTick() {
			key = "timing.tick"
		}
		sentences = append(sentences, describeChange(key, actual.Tick, intended.Tick))
	}
	if len(sentences) == 0 {
		return nil
	}
	usual, expected := forecast(ctx, p, s, actual)
	delay := expected - usual
	if delay > noticeableDelay {
		sentences = append(sentences, describeChange("timing.duration", expected.Round(time.Second), usual.Round(time.Second)))
	}
	switch {
	case delay > maxDelay:
		sentences = append(sentences, messages.T("timing.refused", "name", p.Scenario.Name()))
		return delayError{errors.New(i18n.JoinSentences(sentences...))}
	case delay > noticeableDelay, actual.Timeout != intended.Timeout:
		r.target.logOnce(i18n.JoinSentences(sentences...))
	}
	return nil
}

func describeChange(key string, actual, intended time.Duration) string {
	return messages.T(key, "actual", fault.Duration(actual), "intended", fault.Duration(intended))
}

// forecast returns how long a plan takes in the simulator, first with its own timing and then with that of the servers.
// Both are 0 if a simulation fails, since the real run does not depend on it.
func forecast(ctx context.Context, p *scenarios.Plan, s scenarios.Setup, servers zk.Timing) (usual, expected time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, forecastTimeout)
	defer cancel()
	usual, err := simulatedDuration(ctx, p, p.Setup(s.Seed, false))
	if err != nil {
		return 0, 0
	}
	changed := p.Setup(s.Seed, false)
	changed.Tick = servers.Tick
	changed.TimeoutRange = zk.TimeoutRange{Min: servers.Timeout, Max: servers.Timeout}
	expected, err = simulatedDuration(ctx, p, changed)
	if err != nil {
		return 0, 0
	}
	return usual, expected
}

// simulatedDuration includes the idle time after which a run with waiting clients ends.
func simulatedDuration(ctx context.Context, p *scenarios.Plan, s scenarios.Setup) (time.Duration, error) {
	simulation, err := scenarios.Simulate(s)
	if err != nil {
		return 0, err
	}
	defer simulation.Close()
	_, err = scenarios.Run(ctx, p, simulation, s.Seed)
	return time.Duration(simulation.Trace().End()), err
}

// logOnce logs a text unless it has logged the same before, as it would for each of several runs.
func (t *Target) logOnce(text string) {
	if _, isRepeat := t.logged.LoadOrStore(text, true); !isRepeat {
		t.logf("%s", text)
	}
}
