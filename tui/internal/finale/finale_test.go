package finale

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

const band = "The lock survived these faults"

// ownLock returns the lock of a user whose answer is the given file.
func ownLock(t *testing.T, file string) Lock {
	code, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	answers := progress.AnswerDir(dir, course.FinaleExercise().Name)
	if err := errors.Join(os.MkdirAll(answers, 0o777), os.WriteFile(filepath.Join(answers, "mine.star"), code, 0o666)); err != nil {
		t.Fatal(err)
	}
	lock, err := ChooseLock(&progress.CodeStore{}, dir)
	if err != nil {
		t.Fatal(err)
	}
	return lock
}

// playUngraded plays a lock to the end of the finale, on a machine without servers. Its grade has yet to arrive.
func playUngraded(t *testing.T, lock Lock) *Model {
	noServers := errors.New("ZooKeeper is not installed. On Debian, install the package zookeeper. On macOS, install it with Homebrew.")
	m := New(t.Context(), &look.Look{Signs: look.Unicode}, lock, func(context.Context, *scenarios.Plan, func(string)) (Run, error) {
		return nil, noServers
	})
	t.Cleanup(m.Close)
	m.SetSize(80, 24)
	m.Update(m.record()())
	m.Update(startedMsg{to: m, err: noServers})
	return m
}

func text(m *Model) string { return strings.Join(strings.Fields(m.View()), " ") }

func TestOnlyARightAnswerGetsTheBand(t *testing.T) {
	tier.Slow(t)
	var answers []string
	for _, grade := range []string{"right", "inconclusive", "wrong"} { // package check grades them all
		files, _ := filepath.Glob("../../../internal/check/testdata/exercises/harden." + grade + "-*.star")
		if len(files) == 0 {
			t.Fatalf("no answer is %s", grade)
		}
		answers = append(answers, tier.Sample(t, 1, files, grade)...)
	}
	for _, name := range []string{"bad-session", "createparent-orphan", "holds-notoken", "readfirst", "steal"} {
		answers = append(answers, "../../../internal/presentation/parttable/testdata/"+name+".star")
	}
	for _, file := range answers {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			m := playUngraded(t, ownLock(t, file))
			if screen := text(m); strings.Contains(screen, band) || !strings.Contains(screen, "Checking your answer") {
				t.Errorf("before the grade:\n%s", m.View())
			}
			m.Update(gradedMsg{m, m.lock.grade(t.Context())})
			screen, isRight := text(m), strings.Contains(file, ".right-")
			hasCaveat := strings.Contains(screen, "does not show that the lock is correct") && strings.Contains(screen, "tries every moment, on one server")
			if strings.Contains(screen, band) != isRight || !hasCaveat || !strings.Contains(screen, "Next steps") {
				t.Errorf("after the grade:\n%s", m.View())
			}
			if isRight && !strings.Contains(screen, "c1 crashed while it held the lock") {
				t.Errorf("the table lacks its evidence:\n%s", m.View())
			}
			isOpen := strings.Contains(file, ".inconclusive-")
			if strings.Contains(screen, "Lockstep cannot tell whether your answer passes") != isOpen {
				t.Errorf("the doubt does not fit the grade:\n%s", m.View())
			}
			if isRight || isOpen {
				return
			}
			if !strings.Contains(screen, "Your answer fails “Harden your lock” in stage") {
				t.Errorf("no stage is named:\n%s", m.View())
			}
			cmd := m.Update(teatest.Key("b"))
			if cmd == nil || cmd().(OpenBoard).Outcome.Mistake == nil {
				t.Error("the key opens no counterexample")
			}
		})
	}
}
