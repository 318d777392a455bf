package shell

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/cells"
)

// showsInstructions reports whether the whole text of the task is on the screen. Its frame may be at the right of the tree.
func (d *driver) showsInstructions() bool {
	lines := strings.Split(uitest.Plain(d.View()), "\n")
	if left, _, isBeside := strings.Cut(lines[1], "╮╭"); isBeside {
		for i := range lines {
			lines[i] = cells.TruncateLeft(lines[i], look.Width(left)+1)
		}
	}
	squeeze := strings.NewReplacer(" ", "", "│", "").Replace
	return strings.Contains(squeeze(strings.Join(lines, "")), squeeze(d.taskText()))
}

// The frames of the task and of the console keep their lines in every step of a window that has the room.
func TestTaskHasAFrameThatStaysInPlace(t *testing.T) {
	for _, name := range catalog.TaskNames() {
		d := open(t, name)
		d.SetSize(tier.LargeWindow[0], tier.LargeWindow[1])
		frames := func() (lines []int) {
			for y, line := range strings.Split(uitest.Plain(d.View()), "\n") {
				if strings.HasPrefix(line, "╭ ") {
					lines = append(lines, y)
				}
			}
			return lines
		}
		first := frames()
		for _, line := range d.task.Solution {
			d.paste(line+"\n").expect("╭ ZooKeeper", "╭ task", "│ "+d.task.Goal, "╭ shell")
			if now := frames(); len(now) != 3 || !slices.Equal(now, first) || !d.showsInstructions() {
				t.Fatalf("%s: the frames were at %v and are at %v:\n%s", name, first, now, uitest.Plain(d.View()))
			}
		}
	}
}

func TestOutputLeavesTheInstructionsInView(t *testing.T) {
	defer i18n.Use(i18n.Language())()
	for _, language := range i18n.Languages() {
		i18n.Use(language)
		for _, item := range course.Items() {
			if item.Kind != course.Type {
				continue
			}
			d := open(t, item.Name)
			for _, line := range d.task.Solution {
				if d.paste("c2: stat /\n").expect("numChildren = "); !d.showsInstructions() {
					t.Errorf("%s, before %q: stat hides the instructions:\n%s", item.Name, line, uitest.Plain(d.View()))
				}
				d.paste(line + "\n")
			}
		}
	}
}

func TestSmallestWindowShowsTheWholeStep(t *testing.T) {
	for _, task := range []string{"tree", "lock"} {
		d := open(t, task).paste("create -e /lock\n")
		d.SetSize(minWidth, minHeight)
		words := strings.Fields(d.task.Summary(d.progress))
		d.expect("▸ Step", words[len(words)-1])
	}
}

func TestStatFitsBelowTheInstructions(t *testing.T) {
	open(t, "ephemeral").paste("create -e /worker\nstat /worker\n").expect("The option -e", "cZxid = ", "ephemeralOwner = ", "numChildren = 0")
}

func TestInstructionsMakeRoomForHelp(t *testing.T) {
	d := open(t, "ephemeral").paste("help\n").expect("create [-e]", "delete PATH", "crash, restart", "pgdn")
	d.press("pgdown").expect("More: help all")
	if d.paste("ls /\n"); !d.showsInstructions() {
		t.Errorf("the instructions do not return:\n%s", uitest.Plain(d.View()))
	}
}

func TestHelpStartsWithTheCommandsForZnodes(t *testing.T) {
	for _, task := range []string{"", "tree"} {
		open(t, task).paste("help\n").expect("# Commands:", "delete PATH")
	}
}

func TestTaskGivesTheFullNameOfAZnodeInThePicture(t *testing.T) {
	d := open(t, "queue-recheck").paste("create -e -s /queue/n-\nc2: create -e -s /queue/n-\n").expect(" n-0 ")
	d.paste("c2: stat -w /queue/n-0\n").expect("but /queue/n-0000000000 does", "-shows what exists")
}

func TestTimerStartsFromTheTimeout(t *testing.T) {
	for _, fault := range []string{"crash", "pause", "cut"} {
		d := open(t, "ephemeral").paste("create -e /worker\n" + fault + " c1\n").expect("expires after 6s to 8s")
		timer := regexp.MustCompile(`▇ ([\d.]+) s`).FindStringSubmatch(uitest.Plain(d.View()))
		if timer == nil {
			t.Fatalf("%s: no timer:\n%s", fault, uitest.Plain(d.View()))
		}
		if seconds, err := strconv.ParseFloat(timer[1], 64); err != nil || seconds < 5.9 || seconds > 6 {
			t.Errorf("%s: the timer shows %s s", fault, timer[1])
		}
	}
}

func TestTimerRunsDuringAnIdleSleep(t *testing.T) {
	d := open(t, "ephemeral").paste("create -e /worker\ncrash c1\n").expect("5.99 s")
	d.paste("sleep 7s\n").expect("timed out", "-5.99 s")
	d.paste("undo\nsleep 2s\n").expect("3.99 s")
}

func TestSleepingAsLongAsTheHintSaysEndsTheSession(t *testing.T) {
	for _, idle := range []int{1, 700, 1999, 2000, 3300} {
		d := open(t, "ephemeral").paste(fmt.Sprintf("create -e /worker\nsleep %dms\ncrash c1\nhint\nhint\n", idle)).expect("than 8s")
		if d.paste("sleep 8001ms\n"); !d.progress.Solved {
			t.Errorf("after %d ms without a command, the session outlasts the hint's time", idle)
		}
	}
	open(t, "ephemeral").paste("create -e /worker\ncrash c1\nsleep 7s\n").expect("is still open", "8s of silence")
}
