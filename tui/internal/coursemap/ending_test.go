package coursemap

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/cmdline"
	"lockstep/tui/internal/player"
)

// open returns the screen at 80×24 for a user at a position, who has finished all items but the given ones.
func open(t *testing.T, position string, unfinished ...string) *Model {
	store := progress.Open(filepath.Join(t.TempDir(), "progress.json"))
	for _, it := range course.Items() {
		if !slices.Contains(unfinished, it.ID()) {
			store.Reach(it.Key(), progress.Solved)
		}
	}
	if err := store.SetPosition(position); err != nil {
		t.Fatal(err)
	}
	m := New(uitest.PlainLook(false), store)
	m.SetSize(80, 24)
	return m
}

func (m *Model) press(key string) tea.Msg {
	k := teatest.Key(key)
	if cmd := m.Update(k); cmd != nil {
		return cmd()
	}
	return nil
}

func (m *Model) text() string { return strings.Join(strings.Fields(ansi.Strip(m.View())), " ") }

// A test binary is not on the PATH, and neither is the program after "go run".
func TestEndingPrintsACommandThatRuns(t *testing.T) {
	for _, shell := range append(cmdline.Cmd.Peers(), cmdline.POSIX) {
		for _, language := range i18n.Languages() {
			t.Run(shell.String()+"/"+language, func(t *testing.T) {
				m := open(t, course.End)
				defer cmdline.Use(shell)()
				defer i18n.Use(language)()
				m.press("enter")
				for _, want := range []string{"new --for python --blank", course.Chapters()[0].Recap(), "Curator"} {
					if !strings.Contains(m.text(), want) {
						t.Errorf("the ending lacks %s:\n%s", want, m.View())
					}
				}
				namesShell, promisesServers := strings.Contains(m.text(), " "+shell.String()), strings.Contains(m.text(), courseText.T("end.finale"))
				if shell.OnWindows() && (!namesShell || promisesServers) {
					t.Errorf("the ending must name the shell, and promise no real servers:\n%s", m.View())
				}
				if copied, _ := m.press("y").(player.Link); strings.HasPrefix(string(copied), "lockstep ") || !strings.HasSuffix(string(copied), "--blank") {
					t.Errorf("y copies %q", copied)
				}
			})
		}
	}
}

func TestEnterStartsTheFinaleOnce(t *testing.T) {
	m := open(t, course.End)
	m.press("enter")
	if got := m.press("enter"); got != (Finale{}) {
		t.Errorf("Enter sends %T", got)
	}
	m.progress.Reach(course.Finale, progress.Done)
	if enter, f := m.press("enter"), m.press("F"); enter != (Library{}) || f != (Finale{}) {
		t.Errorf("after the finale, Enter sends %T and F sends %T", enter, f)
	}
}

func TestStoredPositionsResume(t *testing.T) {
	const fence, mark = "watch.last-check", "watch.orphan"
	notice := func(ids ...string) string {
		var items []*course.Item
		for _, id := range ids {
			items = append(items, course.Find(id))
		}
		return course.MissedNotice(items)
	}
	for _, test := range []struct {
		position   string
		unfinished []string
		want       string
		notice     string
	}{
		{course.End, []string{fence, mark}, fence, course.RepairsNotice()},
		{"type.version", []string{fence, "fix.last-check"}, fence, ""},
		{"watch.redis-failover", []string{"watch.redis-failover", "watch.given-up", "fix.given-up", mark}, "watch.redis-failover",
			notice("watch.given-up", "fix.given-up")},
		{"fix.orphan", []string{fence, mark, "fix.orphan"}, "fix.orphan", notice(fence)},
		{"write.harden", []string{fence, mark, "write.harden"}, "write.harden", notice(fence, mark)},
		{"write.harden", []string{"watch.given-up", "fix.given-up", "write.harden"}, "write.harden", ""},
	} {
		m := open(t, test.position, test.unfinished...)
		if m.item.ID() != test.want || m.courseChanges() != test.notice || !strings.Contains(m.text(), test.notice) {
			t.Errorf("%s resumes at %s, want %s with the notice %q:\n%s", test.position, m.item.ID(), test.want, test.notice, m.View())
		}
	}
}

func TestSkippedItemIsNotAnnouncedAsMoved(t *testing.T) {
	m := open(t, "watch.given-up", "watch.given-up", "fix.given-up", "watch.leader-failover")
	for _, key := range []string{"enter", ">", ">", "m"} {
		m.press(key)
	}
	if notice := m.courseChanges(); m.item.ID() != "watch.leader-failover" || notice != "" {
		t.Errorf("the course continues with %s and the notice %q", m.item.ID(), notice)
	}
}

func TestSkippedRepairIsNotNew(t *testing.T) {
	m := open(t, "watch.last-check", "watch.last-check")
	m.press("enter")
	m.press(">")
	if m.press("m"); m.item != nil || strings.Contains(m.text(), "New since") {
		t.Errorf("the home screen returns to the skipped item:\n%s", m.View())
	}
}
