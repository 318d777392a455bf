package overviewscreen

import (
	"context"
	"errors"
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func failoverRecorder(t *testing.T, sources ...Source) *Recorder {
	for i, rec := range failoverRuns(t) {
		sources[i].Plan = rec.Plan
	}
	r := NewRecorder(t.Context(), sources, 0, &look.Look{Signs: look.ASCII})
	r.SetSize(80, 24)
	t.Cleanup(r.Close)
	return r
}

func startUntilCanceled(ctx context.Context) (*scenarios.BackgroundRun, func(), error) {
	<-ctx.Done()
	return nil, nil, ctx.Err()
}

func TestMissingServiceSaysHowToInstall(t *testing.T) {
	const hint = "apt install redis-server"
	r := failoverRecorder(t, Source{Missing: errors.New(hint)}, Source{}, Source{})
	done := r.result()
	m := New(done.Runs, Options{Look: r.look, Missing: done.Missing})
	m.SetSize(80, 24)
	for _, screen := range []string{r.View(), m.View()} {
		if !strings.Contains(screen, hint) {
			t.Errorf("no command in:\n%s", screen)
		}
	}
}

func TestFailedRunStopsTheOthers(t *testing.T) {
	failure := errors.New("no free port")
	fail := func(context.Context) (*scenarios.BackgroundRun, func(), error) { return nil, nil, failure }
	r := failoverRecorder(t, Source{Start: startUntilCanceled}, Source{Start: fail}, Source{})
	if err := r.result().Err; err != failure {
		t.Errorf("got %v, want %v", err, failure)
	}
}

func TestEscapeCancelsRecording(t *testing.T) {
	r := failoverRecorder(t, Source{Start: startUntilCanceled}, Source{}, Source{})
	r.Update(uitest.Key("esc"))
	if err := r.result().Err; !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want a cancellation", err)
	}
}
