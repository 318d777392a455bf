package player

import (
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
)

// tick fires the timer of the replay.
func (d *driver) tick() *driver {
	s := d.m.visibleVerdict()
	d.run(d.m.Update(replayTick{s, s.replays, s.replays.tick}))
	return d
}

// finishReplay lets the current replay play to its end.
func (d *driver) finishReplay() *driver {
	for !d.m.visibleVerdict().replays.hasEnded() {
		d.tick()
	}
	return d
}

func passExercise(t *testing.T, item string) *driver {
	it := course.Find(item)
	d, _ := openEditable(t, it.Name)
	d.m.opts.Item = it
	d.m.SetSize(80, 24)
	d.run(d.m.Init())
	return d.answer(d.m.Recording().Plan.Exercise.Solution.Inlined()).expectResult(exercise.Passed)
}

func TestPassPlaysTheLessonWithTheAnswer(t *testing.T) {
	d := passExercise(t, "fix.predecessor-died")
	d.expect("passes this exercise, which tries a crash.", "tries more faults", "enter ▸ continue the course", "╭ ZooKeeper", "c2's crash wakes c3").expectAbsent("crashed")
	d.finishReplay().expect("crashed", "c3 watches lock-0", "line 9: departure = watch(")
	d.press("T").expect("╭ the code", "c3's values").press("T")

	s := d.m.visibleVerdict()
	stale := replayTick{s, s.replays, s.replays.tick}
	d.press("home").run(d.m.Update(stale))
	d.expect("move 1 of") // stepping stops the replay

	defer i18n.Use(i18n.Language())()
	d.press("L").expect("唤醒了 c3")
}

func TestPassPlaysEachStageThatHasAFault(t *testing.T) {
	tier.Slow(t)
	d := passExercise(t, "write.own-lock")
	d.expect("fault 1 of 3. A crash").finishReplay().tick().expect("fault 2 of 3. A timeout")
	d.press("tab").expect("fault 3 of 3. A lost reply", "recognizes lock-c1#1-0").press("tab").expect("fault 1 of 3")
}

func TestContinueDoesNotWaitForTheReplay(t *testing.T) {
	d := passExercise(t, "fix.crash-persistent")
	d.m.visibleVerdict().replays = &replays{} // as before they have been computed
	if d.expect("enter ▸ continue the course").press("tab", "right", "enter"); len(d.sent) != 1 {
		t.Errorf("sent %v, want Continue", d.sent)
	}
}

func TestPassReportsAFailedReplay(t *testing.T) {
	d := passExercise(t, "write.own-lock")
	// A client fails after a long wait, which only some of the replays have.
	const slow = "def acquire(my):\n    since = clock()\n    join(my)\n    if clock() - since > 5000:\n        my.nothing()\n\ndef join(my):"
	plan := d.m.currentBranch().verdict.plan()
	broken, err := plan.WithScript("mine.star", strings.Replace(plan.Recipe.Inlined(), "def acquire(my):", slow, 1))
	if err != nil {
		t.Fatal(err)
	}
	plan.Recipe = broken.Recipe
	d.m.visibleVerdict().replays = nil
	d.run(d.m.requestReplays())
	d.expect("A replay with your lock stopped: mine.star:", "A lost reply", "continue the course")
}

func TestErrorStaysUnderItsLine(t *testing.T) {
	d := answerOwnLock(t, strings.Replace(unsortedQueue, "children()", "childs()", 1)).expectError(4)
	d.expect("╭ your lock: own-lock.star", "    queue = childs()", "^ undefined: childs")
	d.press("up", "end", "enter", "down").expectError(5).typeText("x").expect("undefined: childs")
	d.answer(unsortedQueue).expectBoard().press("e").expectAbsent("undefined")
}
