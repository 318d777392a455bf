package scenarios

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/scenarios/internal/preview"
	"lockstep/trace"
)

func TestPreviewText(t *testing.T) {
	for _, c := range []struct{ lesson, fault, want string }{
		{"queue", "crash c1", "After 8.0 s: c1's session expires, lock-0 is deleted, c2 acquires the lock."},
		{"queue", "cut c1", "After 4.0 s: c1 disconnects. After 8.0 s: c1's session expires, lock-0 is deleted, c2 acquires the lock, which c1 also thinks it holds."},
		{"queue", "expire c1", "At once: c1's session expires, lock-0 is deleted. After 1 ms: c1 disconnects. After 3 ms: c2 acquires the lock, which c1 also thinks it holds. After 1.0 s: c1 is told that its session has expired."},
		{"queue", "close c1", "After 1 ms: lock-0 is deleted. After 2 ms: c1 fails (its session was closed). After 4 ms: c2 acquires the lock."},
		{"queue", "drop request c1", "At once: c1 calls release, c1's delete request is lost. After 1 ms: c1 disconnects. After 1.0 s: c1 reconnects, c1 completes its release, c2 acquires the lock."},
		{"queue", "jump clock c1 by 10s", "Clients acquire the lock in the same order and at the same times as without this fault."},
		{"queue", "crash zk", "After 1 ms: c1 disconnects, c1 calls release. At the end, c2, c3, c4 and c5 have not finished acquiring a lock. c2 waits while zk is unavailable. At the end, c1 has not finished releasing a lock."},
		{"crash-persistent", "pause c2", "After 3.0 s: the script injects “crash c1”. After 7.0 s: c2's session expires. At the end, c2, c3 and c4 have not finished acquiring a lock. c3 waits for lock-node, which c1 left behind."},
		{"gc-pause", "cut c1", "After 4.0 s: c1 disconnects. After 5.0 s: c1 calls release. After 7.0 s: c1's session expires, lock-0 is deleted, c2 acquires the lock. At the end, c1 has not finished releasing a lock."},
		{"redis-lock", "pause c1", "After 10.1 s: c1's lease expires on redis, c2 acquires the lock, which c1 also thinks it holds."},
		{"redis-lock", "crash redis", "After 3.0 s: c1 calls release. After 10.1 s: c1 fails (lock is not held). At the end, c2 and c3 have not finished acquiring a lock. c2 waits while redis is unavailable."},
		{"table-connection", "crash c1", "After 202 ms: c2 acquires the lock. After 1.0 s: the script injects “crash db”. After 2.0 s: the script injects “restart db”. After 5.2 s: c2 fails (the connection was lost before the release was confirmed)."},
	} {
		r := recordLesson(t, c.lesson, nil)
		if got, err := r.Preview(t.Context(), lastingMove(t, allWaitingAt(t, r), c.fault)); err != nil || got != c.want {
			t.Errorf("%s, %s:\n got %q, %v\nwant %q", c.lesson, c.fault, got, err, c.want)
		}
	}
}

// The expiry, next holder and overlap in a preview match the summary of the branch.
func TestPreviewMatchesBranch(t *testing.T) {
	runs := []*Recording{mustRecord(t, mustBind(t, mustParse(t, threeServerScenario), nil))}
	for _, name := range []string{"queue", "children", "crash-ephemeral", "session-expiry", "herd", "redis-lock"} {
		runs = append(runs, recordLesson(t, name, nil))
	}
	marks := map[preview.Kind]trace.LandmarkKind{preview.SessionExpires: trace.ExpiryMark, preview.LeaseExpires: trace.ExpiryMark,
		preview.Acquires: trace.AcquiredMark, preview.Overlaps: trace.ViolationMark, preview.Fails: trace.FailedMark}
	rapid.Check(t, func(rt *rapid.T) {
		r := runs[rapid.IntRange(0, len(runs)-1).Draw(rt, "run")]
		m := randomMove(rt, r)
		if m == nil || !m.IsFault() {
			return
		}
		outcome, err := r.outcome(t.Context(), *m)
		if err != nil {
			rt.Fatal(err)
		}
		b := mustBranch(t, r, *m)
		start, landmarks := b.timeAt(m.At), b.Trace.Summary().Landmarks
		for _, f := range outcome.Facts {
			if mark, ok := marks[f.Kind]; ok && !slices.Contains(landmarks, trace.Landmark{Event: f.Event, At: start.Add(f.After), Kind: mark, Node: f.Node}) {
				rt.Fatalf("%v at %d: the branch has no event for %+v", m, m.At, f)
			}
		}
		for _, mark := range []trace.LandmarkKind{trace.AcquiredMark, trace.ViolationMark} {
			i := slices.IndexFunc(landmarks, func(l trace.Landmark) bool { return l.Kind == mark && l.Event > m.At })
			if i >= 0 && !slices.ContainsFunc(outcome.Facts, func(f preview.Fact) bool { return f.Event == landmarks[i].Event }) {
				rt.Fatalf("%v at %d: the preview omits %+v", m, m.At, landmarks[i])
			}
		}
	})
}

// A client that restarts behind a partition has no session. The one that expires is then its previous one, for the preview
// as for the step.
func TestPreviewNamesPreviousSessionBeforeNextOneOpens(t *testing.T) {
	const script = `
lock: queue
processes: 2
script: [start: c1, until: c1 holds, start: c2, until: settled, cut: c1, crash: c1, wait: 1s, say: Here., wait: 20s]
`
	r := mustRecord(t, mustBind(t, mustParse(t, script), nil))
	isCrash := func(l trace.Landmark) bool { return l.Kind == trace.CrashMark }
	landmarks := r.Trace.Summary().Landmarks
	move := lastingMove(t, landmarks[slices.IndexFunc(landmarks, isCrash)].Event+1, "restart c1")
	if got, err := r.Preview(t.Context(), move); err != nil || !strings.Contains(got, "c1's previous session expires") {
		t.Errorf("got %q, %v; want the expiry of c1's previous session", got, err)
	}
}

func TestPreviewOfScriptedFault(t *testing.T) {
	r := recordLesson(t, "session-expiry", nil)
	landmarks := r.Trace.Summary().Landmarks
	cut := landmarks[slices.IndexFunc(landmarks, func(l trace.Landmark) bool { return l.Kind == trace.FaultMark })].Event
	if got, err := r.PreviewScripted(cut); err != nil || !strings.Contains(got, "the script injects “heal c1”") {
		t.Errorf("got %q, %v", got, err)
	}
	for _, at := range []int{-1, cut + 1, r.Trace.Len()} {
		if got, err := r.PreviewScripted(at); err == nil {
			t.Errorf("at %d: got %q, want an error", at, got)
		}
	}
}

func TestPreviewLimits(t *testing.T) {
	large := recordLesson(t, "herd", map[string]string{"n": "200"})
	if got, err := large.Preview(t.Context(), lastingMove(t, 100, "crash c1")); err != nil || got != preview.TooLarge() {
		t.Errorf("large run: got %q, %v", got, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := recordLesson(t, "queue", nil).Preview(ctx, lastingMove(t, 100, "crash c1")); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled: got %v", err)
	}
}
