package zab

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
)

var (
	schedules = flag.Int("zab.schedules", 0, "random schedules to run, or 0 for a sample")
	firstSeed = flag.Int("zab.seed", 1, "seed of the first schedule")
)

// op is one step of a schedule.
type op struct {
	kind    byte // d: deliver, t: tick, p: propose, c: crash, s: start, b: break, x: cut, h: heal
	a, b, n int
}

func (w *cluster) do(o op) {
	switch o.kind {
	case 'd':
		w.transmit(o.a, o.b)
	case 't':
		w.tick(o.a)
	case 'p':
		w.propose(o.a)
	case 'c':
		w.crash(o.a, o.n)
	case 's':
		w.start(o.a)
	case 'b':
		w.disconnect(o.a, o.b, o.n)
	case 'x':
		w.setPartitioned(o.a, o.b, true)
	case 'h':
		w.setPartitioned(o.a, o.b, false)
	}
}

// shortLimits makes timeouts and snapshots frequent enough to occur in a short schedule.
var shortLimits = Config{TickTime: 2, InitLimit: 4, SyncLimit: 3, MaxNotify: 4, CommitLog: 3}

// A faultProfile sets the mix of operations in a schedule.
type faultProfile struct {
	faults, ticks, writes int // per 1000 steps
	slow                  int // index of a server whose messages are rarely delivered; negative for none
}

// randomProfile returns a random profile. Frequent ticks end elections before all votes arrive, which produces rival
// leaders. A slow server produces messages that are out of date.
func randomProfile(r *rand.Rand, n int) faultProfile {
	return faultProfile{
		faults: []int{5, 20, 60, 150}[r.IntN(4)],
		ticks:  []int{60, 200, 400}[r.IntN(3)],
		writes: []int{10, 60}[r.IntN(2)],
		slow:   r.IntN(2*n) - n,
	}
}

// randomOp returns a random next step.
func (w *cluster) randomOp(r *rand.Rand, profile faultProfile) op {
	n := len(w.peers)
	a := r.IntN(n)
	b := (a + 1 + r.IntN(n-1)) % n
	switch x := r.IntN(1000); {
	case x < profile.faults:
		down := 0
		for _, up := range w.up {
			if !up {
				down++
			}
		}
		mayCrash := down < (n-1)/2 || r.IntN(20) == 0
		switch y := r.IntN(10); {
		case y < 2 && mayCrash:
			return op{'c', a, 0, r.IntN(4)}
		case y < 5:
			for i, up := range w.up {
				if !up && r.IntN(2) == 0 {
					return op{'s', i, 0, 0}
				}
			}
			return op{'h', a, b, 0}
		case y < 7:
			return op{'b', a, b, r.IntN(4)}
		case y < 8:
			return op{'x', a, b, 0}
		}
		return op{'h', a, b, 0}
	case x < profile.faults+profile.ticks:
		return op{'t', a, 0, 0}
	case x < profile.faults+profile.ticks+profile.writes:
		for i, p := range w.peers {
			if w.up[i] && p.Status().Leads() && r.IntN(2) == 0 {
				return op{'p', i, 0, 0}
			}
		}
	}
	for k := range n * n {
		i, j := (a+k/n)%n, (b+k)%n
		if w.canTransmit(i, j) && (i != profile.slow || r.IntN(8) == 0) {
			return op{'d', i, j, 0}
		}
	}
	return op{'t', a, 0, 0}
}

type schedule struct {
	servers      int
	config       Config
	ops          []op
	withRecovery bool // replay ends with the recovery check
}

// generate generates and runs a schedule. It returns the first violation, if any, and the number of messages sent.
func generate(seed uint64, config Config) (s schedule, violation string, messages int) {
	r := rand.New(rand.NewPCG(seed, 0))
	s = schedule{servers: 3 + 2*r.IntN(2), config: config}
	profile := randomProfile(r, s.servers)
	w := newCluster(s.servers, config)
	for i := range s.servers {
		w.start(i)
	}
	for range 100 + r.IntN(500) {
		o := w.randomOp(r, profile)
		s.ops = append(s.ops, o)
		w.do(o)
		if w.violation != "" {
			return s, w.violation, w.sent
		}
	}
	s.withRecovery = true
	w.checkRecovery()
	return s, w.violation, w.sent
}

// replay reruns the schedule and returns the first violation. It writes a transcript to log if that is not nil.
func (s *schedule) replay(log *strings.Builder) string {
	w := newCluster(s.servers, s.config)
	w.log = log
	for i := range s.servers {
		w.start(i)
	}
	for _, o := range s.ops {
		w.do(o)
		if w.violation != "" {
			return w.violation
		}
	}
	if s.withRecovery {
		w.checkRecovery()
	}
	return w.violation
}

// shrink removes the steps that are not needed to produce a violation.
func (s *schedule) shrink() {
	for size := len(s.ops) / 2; size > 0; {
		shorter := false
		for at := 0; at+size <= len(s.ops); {
			candidate := *s
			candidate.ops = slices.Delete(slices.Clone(s.ops), at, at+size)
			if candidate.replay(nil) != "" {
				*s, shorter = candidate, true
			} else {
				at += size
			}
		}
		if size > 1 || !shorter {
			size /= 2
		}
	}
}

// checkRecovery ends all faults. It checks that a leader soon emerges, commits its whole log and can commit a new
// proposal.
func (w *cluster) checkRecovery() {
	w.logf("all faults end")
	for i := range w.peers {
		for j := range w.peers {
			w.setPartitioned(i, j, false)
		}
	}
	for i := range w.peers {
		w.start(i)
	}
	w.run(60)
	l := w.leader()
	if l == nil {
		w.fail("there is no leader, long after all faults have ended")
		return
	}
	if last := l.disk.Log.Last(); l.disk.Delivered != last {
		w.fail("leader %d has not committed %v, long after all faults have ended", l.ID(), last)
	}
	w.propose(int(l.ID()) - 1)
	w.run(4)
	have := 0
	for _, d := range w.delivered {
		if d == len(w.committed) {
			have++
		}
	}
	if w.committed == nil || w.committed[len(w.committed)-1].Txn != w.proposals || have <= len(w.peers)/2 {
		w.fail("leader %d does not commit any more", l.ID())
	}
}

func (s *schedule) report(seed uint64, violation string) string {
	s.shrink()
	var log strings.Builder
	if shrunk := s.replay(&log); shrunk != violation {
		violation += "; in a shorter schedule: " + shrunk
	}
	return fmt.Sprintf("seed %d, %d servers: %s\n%d steps:\n%s", seed, s.servers, violation, len(s.ops), &log)
}

func TestRandomSchedules(t *testing.T) {
	total := 0
	seeds := scheduleSeeds(t)
	for _, seed := range seeds {
		s, violation, messages := generate(uint64(seed), shortLimits)
		total += messages
		if violation != "" {
			t.Fatal(s.report(uint64(seed), violation))
		}
	}
	t.Logf("%d schedules, %d messages", len(seeds), total)
}

// With a commit quorum of 1, writes are lost, and the harness must detect that.
func TestHarnessDetectsLostWrites(t *testing.T) {
	config := shortLimits
	config.CommitQuorum = 1
	for seed := range uint64(1000) {
		s, violation, _ := generate(seed, config)
		if s.withRecovery || !strings.Contains(violation, "which was committed") {
			continue
		}
		t.Logf("found after %d schedules: %s", seed+1, s.report(seed, violation))
		return
	}
	t.Error("no write was lost in 1000 schedules")
}

// scheduleSeeds returns the seeds of the schedules to run.
func scheduleSeeds(t *testing.T) []int {
	if *schedules == 0 {
		return tier.Sample(t, 1000, tier.Range(*firstSeed, *firstSeed+4999), "schedules")
	}
	return tier.Range(*firstSeed, *firstSeed+*schedules-1)
}
