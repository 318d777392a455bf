package tui

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/cells"
	"lockstep/tui/internal/player"
)

func freshHome(t *testing.T) Options {
	dir := t.TempDir()
	return Options{Progress: filepath.Join(dir, "progress.json"), Locks: filepath.Join(dir, "locks")}
}

// text returns the screen as one line, without frames and large figures.
func (d *driver) text() string {
	screen := strings.NewReplacer("│", "", "▀", "", "▄", "", "█", "").Replace(uitest.Plain(d.View()))
	return strings.Join(strings.Fields(screen), " ")
}

func (d *driver) expectText(want string) {
	d.Helper()
	if want = strings.ReplaceAll(want, "`", ""); !strings.Contains(strings.ReplaceAll(d.text(), "`", ""), want) {
		d.Fatalf("no %q in:\n%s", want, uitest.Plain(d.View()))
	}
}

const startButton, continueHint = "[enter ▸ Start the course]", "enter continue the course"

// continues reports whether the screen offers to continue the course: in its key bar or, in a game, in its menu.
func (d *driver) continues() bool {
	screen := uitest.Plain(d.View())
	bar := screen[strings.LastIndex(screen, "\n")+1:]
	return strings.HasPrefix(bar, " "+continueHint) || strings.Contains(screen, "[enter ▸ "+course.ContinueLabel()+"]")
}

// proceed checks that the screen says in one place what Enter does, and presses it. In an item, that must be to continue.
func (d *driver) proceed() {
	d.Helper()
	if d.top() == screen(d.course) {
		if strings.Count(d.text(), "enter ") != 1 || !strings.Contains(d.text(), "[enter ▸ ") {
			d.Fatalf("the page does not have exactly one button:\n%s", uitest.Plain(d.View()))
		}
	} else if !d.continues() || strings.Count(strings.ToLower(d.text()), course.ContinueLabel()) != 1 {
		d.Fatalf("the screen does not offer exactly once to %s:\n%s", course.ContinueLabel(), uitest.Plain(d.View()))
	}
	d.press("enter")
}

// finish does what the open item asks for, and returns the text of the screens on the way.
func (d *driver) finish() (seen string) {
	d.Helper()
	switch s := d.top().(type) {
	case *shellScreen:
		for _, line := range s.Task().Solution {
			d.expectAfter("", line, "enter")
		}
	case *challengeScreen:
		for range s.Position.Par {
			d.expectAfter("", "h", "h", "enter") // the second hint selects the move
		}
	default:
		if d.item.IsExercise() {
			d.solve()
			break
		}
		for range 200 {
			if seen += d.text(); d.continues() {
				break
			}
			d.press("enter")
		}
	}
	return seen
}

// solve replaces the text in the editor with the solution, and saves it.
func (d *driver) solve() {
	plan := d.top().(*player.Model).Recording().Plan
	solution := plan.Exercise.Solution.Inlined()
	d.send(teatest.Key("ctrl+end"))
	for range len(plan.Starter()) + len(solution) { // the text may be an earlier answer
		d.Update(tea.KeyPressMsg{Code: tea.KeyBackspace}) // without its command, which would write a draft
	}
	d.send(tea.PasteMsg{Content: solution})
	d.press("ctrl+s")
}

// sampleItems returns the lesson of the course with the most crowded picture, and one other item of each kind. Each test has its own
// sample.
func sampleItems(t *testing.T) []*course.Item {
	hardest := course.Find("watch.leader-failover")
	byKind := map[course.Kind][]*course.Item{}
	for _, it := range course.Items() {
		if it != hardest {
			byKind[it.Kind] = append(byKind[it.Kind], it)
		}
	}
	items := []*course.Item{hardest}
	for _, kind := range slices.Sorted(maps.Keys(byKind)) {
		items = append(items, tier.Sample(t, 1, byKind[kind], t.Name())...)
	}
	return items
}

// startAt opens an item, as if the user had skipped those before it.
func startAt(t *testing.T, opts Options, id string) *driver {
	t.Helper()
	if err := progress.Open(opts.Progress).SetPosition(id); err != nil {
		t.Fatal(err)
	}
	return resume(t, opts, id)
}

// resume restarts the program, and continues to the item that it is expected to offer.
func resume(t *testing.T, opts Options, id string) *driver {
	t.Helper()
	d := startCourse(t, opts)
	d.proceed()
	d.proceed()
	if d.item == nil || d.item.ID() != id {
		t.Fatalf("the course does not continue with %s:\n%s", id, uitest.Plain(d.View()))
	}
	return d
}

func TestFirstLaunchLeadsToGame(t *testing.T) {
	d := startCourse(t, freshHome(t))
	d.proceed()
	if _, ok := d.top().(*challengeScreen); !ok {
		t.Fatalf("one key does not start the game:\n%s", uitest.Plain(d.View()))
	}
	if term := regexp.MustCompile(`(?i)znode|session|ephemeral|watch|herd`).FindString(d.text()); term != "" {
		t.Errorf("the first game has %q in: %s", term, d.text())
	}
}

func TestNewLearnerIsToldToStart(t *testing.T) {
	opts := freshHome(t)
	d := startCourse(t, opts)
	d.expectText(startButton)
	d.expectAfter("Open chapter 2", "down")
	d.expectAfter(startButton, "up")
	d.expectAfter("Start: Lose a deposit", "enter", "q")
	startCourse(t, opts).expectText("Continue: Lose a deposit")

	defer i18n.Use("zh")()
	startCourse(t, freshHome(t)).expectText("开始教程")
}

func TestOnlyFormerGraduateIsToldOfNewItems(t *testing.T) {
	for file, want := range map[string]bool{
		"6f4357a9/terminal/finished.json": true,
		"6f4357a9/terminal/midway.json":   false,
		"704ea940/terminal/finished.json": false,
		"2f46741b/progress.json":          false,
	} {
		stored, err := os.ReadFile("../internal/repotest/stored/testdata/" + file)
		opts := freshHome(t)
		if err := errors.Join(err, os.WriteFile(opts.Progress, stored, 0o644)); err != nil {
			t.Fatal(err)
		}
		isTold := func() bool { return strings.Contains(startCourse(t, opts).text(), course.AdditionsNotice()) }
		if got := isTold(); got != want {
			t.Errorf("%s: told of new items: %v, want %v", file, got, want)
		}
		startCourse(t, opts).expectAfter("", "enter", "enter")
		if isTold() {
			t.Errorf("%s: the notice remains after an item has been opened", file)
		}
	}
}

func TestStoredPositionWinsOverMovedItems(t *testing.T) {
	stored, err := os.ReadFile("../internal/repotest/stored/testdata/18805453/terminal/midway.json")
	opts := freshHome(t)
	if err := errors.Join(err, os.WriteFile(opts.Progress, stored, 0o644)); err != nil {
		t.Fatal(err)
	}
	missed := []*course.Item{course.Find("watch.last-check"), course.Find("watch.given-up"), course.Find("fix.given-up")}
	startCourse(t, opts).expectText(course.MissedNotice(missed))
	resume(t, opts, "watch.leader-failover").expectText("step 2/")
}

// Each item is introduced and defines its terms, and Enter leads from each to the next. The exercises, which are slow to
// grade, are skipped here.
func TestCourseIntroducesItemsAndTerms(t *testing.T) {
	tier.Slow(t)
	d := startCourse(t, Options{NoQuiz: true})
	for _, chapter := range course.Chapters() {
		if chapter.Number == 1 {
			d.press("1")
		} else {
			d.proceed()
		}
		d.expectText(chapter.Heading())
		d.expectText(chapter.Problem())
		for _, it := range chapter.Items {
			d.expectText(it.Introduction())
			seen := d.text()
			if it.IsExercise() {
				d.press(">")
			} else {
				d.proceed()
				seen += d.finish()
				d.proceed()
			}
			if d.course.Finished(it) == it.IsExercise() {
				t.Errorf("%s is finished: %v", it.ID(), d.course.Finished(it))
			}
			for _, term := range it.Definitions() {
				if !strings.Contains(seen, term.Means) && !strings.Contains(seen, strings.ToUpper(term.Name)) { // the summary's title
					t.Errorf("%s does not define %s", it.ID(), term.Name)
				}
			}
		}
		d.expectText(chapter.Learned()[0])
		d.expectText(chapter.Learned()[1])
	}
}

func TestSkipAndRepeatItems(t *testing.T) {
	opts := freshHome(t)
	d := startCourse(t, opts)
	d.expectAfter("▸ ○ Type     A one-time watch", "1", ">", ">")
	d = startCourse(t, opts)
	d.expectAfter("Continue: A one-time watch")
	d.expectAfter("Solved", "enter", "enter", "c2: get -w /config", "enter", "set /config a", "enter", "set /config b", "enter")
	d.expectAfter("▸ ○ Type     An ephemeral znode", "esc") // leaving a finished item also moves on
	d.expectAfter("Step 1 of 3", "up", "enter")
	d.expectAfter("▸ ✓ Type     A one-time watch", "esc")
	d.expectAfter("Solved", "up", "enter", "create /a", "enter", "create /a/b 1", "enter", "create /a/c", "enter", "c2: get /a/b", "enter")
	d.expectAfter("▸ ○ Type     An ephemeral znode", "enter") // passes the finished item between them
	d.expectAfter("You skipped 3 items", ">", ">")
	d.expectAfter("Chapter 2: When the holder crashes", "enter")
	d.expectAfter("", "m", "7")
	for range course.Chapters()[6].Items {
		d.press(">")
	}
	d.expectAfter("What this chapter teaches")
	d.expectAfter(fmt.Sprintf("You skipped %d items", len(course.Items())-2), "enter")
	startCourse(t, opts).expectText("Finish the course")
}

// Progress from before the course existed counts, and its learning path stays selected in the library.
func TestCourseUsesReleasedProgress(t *testing.T) {
	opts := freshHome(t)
	released := `{"version": 1, "lessons": {"herd": "done", "task:tree": "mended", "redlock": "done", "queue": "opened"}, "way": 2}`
	if err := os.WriteFile(opts.Progress, []byte(released), 0o644); err != nil {
		t.Fatal(err)
	}
	d := startCourse(t, opts)
	d.expectText(fmt.Sprintf("2 of %d course items done", len(course.Items())))
	d.expectText("Continue: " + course.Items()[0].Title())
	d.press("l", "Twenty minutes")
}

func TestFormerGraduatePlaysOnlyNewItems(t *testing.T) {
	tier.Slow(t)
	const released = "../internal/repotest/stored/testdata/6f4357a9/"
	former, err := os.ReadFile(released + "course-items.txt")
	stored, err2 := os.ReadFile(released + "terminal/finished.json")
	opts := freshHome(t)
	if err := errors.Join(err, err2, os.WriteFile(opts.Progress, stored, 0o644)); err != nil {
		t.Fatal(err)
	}
	d := startCourse(t, opts)
	for i, it := range course.Items() {
		if slices.Contains(strings.Fields(string(former)), it.ID()) {
			continue
		}
		if i%2 == 1 {
			d = startCourse(t, opts)
		}
		for d.item == nil {
			d.proceed()
		}
		if d.item != it {
			t.Fatalf("the course continues with %s, want %s", d.item.ID(), it.ID())
		}
		d.finish()
		d.proceed()
	}
	d.proceed()
	d.expectText("You have reached the end")
	d.expectText(fmt.Sprintf("%d of %[1]d course items done", len(course.Items())))
}

func TestExerciseDoesNotFinishItsLesson(t *testing.T) {
	opts := freshHome(t)
	opts.NoQuiz = true
	lesson, exercise := course.Find("watch.given-up"), course.Find("fix.given-up")
	d := startAt(t, opts, exercise.ID())
	d.finish()
	d.proceed()
	if m := startCourse(t, opts).course; m.Finished(lesson) || !m.Finished(exercise) {
		t.Errorf("the lesson is finished: %v; the exercise: %v", m.Finished(lesson), m.Finished(exercise))
	}
	d = startAt(t, opts, lesson.ID())
	d.finish()
	if m := startCourse(t, opts).course; !m.Finished(lesson) || !m.Finished(exercise) {
		t.Errorf("after watching, the lesson is finished: %v; the exercise: %v", m.Finished(lesson), m.Finished(exercise))
	}
}

func TestResumeAtStep(t *testing.T) {
	for _, id := range []string{"watch.herd", "compare.queue"} {
		opts := freshHome(t)
		opts.NoQuiz = true
		d := startAt(t, opts, id)
		d.expectAfter("", "G")
		d.proceed()
		if d.course.Finished(course.Find(id)) {
			t.Errorf("a jump to the end finishes %s", id)
		}

		d = startAt(t, opts, id)
		const afterFirstRelease = 8
		reached := 0
		for reached < afterFirstRelease {
			d.press("enter")
			reached, _ = d.stepper.Step()
		}
		d.expectAfter("", "q", "enter") // leaving keeps the step too
		d = resume(t, opts, id)
		if step, _ := d.stepper.Step(); step != reached {
			t.Errorf("%s resumes at step %d, want %d", id, step, reached)
		}
		d.finish()
		if !d.course.Finished(course.Find(id)) {
			t.Errorf("the steps before the restart do not count toward %s", id)
		}
	}
}

func TestComparisonInCourseAsksSomethingNew(t *testing.T) {
	d := startAt(t, freshHome(t), "compare.queue")
	d.press("right", "Which lock has needed more requests")
	d.press("enter", "✓ Correct: “queue”.", "sent 14 requests")
}

func TestCourseComparisonTellsOnlyTheCost(t *testing.T) {
	opts := freshHome(t)
	opts.NoQuiz = true
	d := startAt(t, opts, "compare.queue")
	d.press("right", "adds 1 notification and 1 request.", "adds 4 notifications and 1 request.")
	d.press("right", "adds 1 request.", "adds 4 requests.")
	d.press("right", "adds nothing", "adds 3 requests.", "4 notifications, 8 requests")
	if strings.Contains(d.text(), "herd effect") {
		t.Errorf("the comparison repeats the lesson:\n%s", d.screen())
	}
}

// Earlier releases saved any of the comparison's 11 steps, of which its story shows five.
func TestComparisonResumesAtOrBeforeReleasedStep(t *testing.T) {
	const id = "compare.queue"
	for saved, want := range map[int]string{3: "1/5", 7: "2/5", 9: "3/5", 10: "4/5"} {
		opts := freshHome(t)
		if err := progress.Open(opts.Progress).SetStep(id, saved); err != nil {
			t.Fatal(err)
		}
		if screen := resume(t, opts, id).screen(); !strings.Contains(screen, want) {
			t.Errorf("step %d does not resume at %s:\n%s", saved, want, screen)
		}
	}
}

func TestResumeAtReleasedStep(t *testing.T) {
	stored, err := os.ReadFile("../internal/repotest/stored/testdata/704ea940/terminal/midway.json")
	opts := freshHome(t)
	opts.NoQuiz = true
	if err := errors.Join(err, os.WriteFile(opts.Progress, stored, 0o644)); err != nil {
		t.Fatal(err)
	}
	if step, _ := resume(t, opts, "watch.session-expiry").stepper.Step(); step != 5 {
		t.Errorf("the lesson resumes at step %d, want 5", step)
	}
}

// A challenge keeps its own name and title to itself, and its lesson is a detour after the win.
func TestChallengesInCourse(t *testing.T) {
	tier.Slow(t)
	for _, it := range course.Items() {
		if it.Kind != course.Break {
			continue
		}
		opts := freshHome(t)
		opts.NoQuiz = true
		d := startAt(t, opts, it.ID())
		game := d.top().(*challengeScreen)
		d.expectText(it.Title())
		for range 2 {
			text := strings.Replace(d.text(), it.Title(), "", 1)
			if strings.Contains(text, game.Challenge.Title) || strings.Contains(it.Name, "-") && strings.Contains(text, it.Name) {
				t.Errorf("%s shows its own name or title: %s", it.ID(), text)
			}
			d.press("c")
		}
		d.finish()
		offered := strings.Contains(d.text(), "1 See it from the server's side")
		if offered != (game.Position.Lesson != "") {
			t.Fatalf("%s offers its lesson: %v\n%s", it.ID(), offered, uitest.Plain(d.View()))
		}
		if offered {
			d.expectAfter("step 1/", "1")
			d.expectAfter("server's side", "q")
			d.expectAfter("", "1", "G")
		}
		d.proceed()
		if next := it.Next(); d.top() != screen(d.course) || next != nil && d.progress.Position() != next.ID() {
			t.Errorf("%s leads to %s:\n%s", it.ID(), d.progress.Position(), uitest.Plain(d.View()))
		}
	}
}

// At 80×24, a task's output has the whole width, and each step appears once.
// taskFrameText is like text, without a tree that is at the left of a task.
func (d *driver) taskFrameText() string {
	lines := strings.Split(uitest.Plain(d.View()), "\n")
	if tree, _, isBeside := strings.Cut(lines[1], "╮╭"); isBeside {
		console := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "╭ shell") })
		for i := range console {
			lines[i] = cells.TruncateLeft(lines[i], cells.Width(tree)+1)
		}
	}
	return strings.Join(strings.Fields(strings.ReplaceAll(strings.Join(lines, " "), "│", "")), " ")
}

func TestTaskScreen(t *testing.T) {
	for _, it := range course.Items() {
		if it.Kind != course.Type {
			continue
		}
		d := startAt(t, freshHome(t), it.ID())
		s := d.top().(*shellScreen)
		if !strings.Contains(d.taskFrameText(), s.Task().Text) {
			t.Errorf("the task's text is not whole:\n%s", uitest.Plain(d.View()))
		}
		for _, line := range s.Task().Solution {
			d.expectAfter("╭ ZooKeeper", line, "enter")
			uitest.CheckSize(t, d.View(), 80, 24)
			p, _ := s.Progress()
			hasWideOutput := regexp.MustCompile(`(?m)^[╭├] shell `).MatchString(uitest.Plain(d.View()))
			if n := strings.Count(d.taskFrameText(), s.Task().Summary(p)); n != 1 || !hasWideOutput {
				t.Errorf("the step appears %d times, or the output is narrow:\n%s", n, uitest.Plain(d.View()))
			}
		}
	}
}

func TestOpenChapter(t *testing.T) {
	startCourse(t, Options{Chapter: 4}).expectText("Chapter 4: Races in the queue")
	for _, n := range []int{-1, 8} {
		if _, err := Browse(t.Context(), Options{Chapter: n}); err == nil || !strings.Contains(err.Error(), "chapters 1 to 7") {
			t.Errorf("chapter %d: got the error %v", n, err)
		}
	}
}

func TestCoursePagesAreWhole(t *testing.T) {
	tier.Slow(t)
	for _, language := range i18n.Languages() {
		for _, window := range tier.SampleSizes(t, [2]int{60, 18}, 1, [][2]int{{100, 30}, {120, 36}, {200, 60}}, language) {
			t.Run(fmt.Sprint(language, window), func(t *testing.T) {
				defer i18n.Use(language)()
				checkCoursePages(t, window[0], window[1])
			})
		}
	}
}

func checkCoursePages(t *testing.T, w, h int) {
	d := startCourse(t, Options{})
	d.send(size(w, h))
	checkPage := func() {
		uitest.CheckSize(t, d.View(), w, h)
		_, page, _ := strings.Cut(uitest.Plain(d.View()), "\n") // the smallest window may cut the header
		if strings.Contains(page, "…") {
			t.Errorf("a page is cut:\n%s", page)
		}
	}
	checkPage()
	d.press("1")
	for _, chapter := range course.Chapters() {
		if h >= 24 {
			d.expectAfter("● c1") // the picture
		}
		for range chapter.Items {
			checkPage()
			d.press(">")
		}
		checkPage()
		d.press("enter")
	}
	checkPage()
}

// In an exercise, Enter always leads to the next thing to do, and never past an unsolved exercise.
func TestEnterLeadsThroughExercise(t *testing.T) {
	opts := freshHome(t)
	opts.NoQuiz = true
	d := startAt(t, opts, "fix.crash-persistent")
	d.expectAfter("def acquire")
	d.expectAfter("^ syntax error", "x", "ctrl+s")
	d.expectAfter("←/→ move", "ctrl+z", "end", " # mine", "ctrl+s")
	if text := d.text(); !strings.Contains(text, "✗ ") || strings.Contains(text, "Your edit") {
		t.Errorf("the grade is missing, or is mixed with remarks on the run: %s", text)
	}
	d.expectAfter("ctrl+s save", "enter")
	d.expectAfter("←/→ move", "esc", "esc")
	d.expectAfter("enter edit your code", "p", "end")
	d.expectAfter("ctrl+s save", "enter")

	resume(t, opts, "fix.crash-persistent").expectText("←/→ move") // the verdict survives a restart
}

// A stricter grader takes no finished item back, but shows why the stored answer fails.
func TestFinishedExerciseSurvivesStricterGrade(t *testing.T) {
	tier.Slow(t)
	opts := freshHome(t)
	item := course.Find("fix.given-up")
	startAt(t, opts, item.ID()).finish()
	stored, _ := filepath.Glob(filepath.Join(opts.Locks, "*", "*.star"))
	formerlyRight, err := os.ReadFile("../internal/check/testdata/exercises/given-up.wrong-persistent-znode.star")
	if err != nil || len(stored) != 1 {
		t.Fatalf("got the stored answers %v, want one; %v", stored, err)
	}
	if err := os.WriteFile(stored[0], formerlyRight, 0o644); err != nil {
		t.Fatal(err)
	}
	d := startCourse(t, opts)
	d.proceed()
	for range course.Items() { // the chapter's page opens at the stored position, after the exercise
		if strings.Contains(d.text(), "▸ ✓") {
			break
		}
		d.press("up")
	}
	d.press("enter")
	d.expectText("✗ c2 waits forever")
	d.expectText("lock-0 is persistent")
	if !startCourse(t, opts).course.Finished(item) {
		t.Error("the exercise is no longer finished")
	}
}
