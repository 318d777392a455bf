package tui

import (
	"context"
	"flag"
	"fmt"
	"hash/fnv"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/coursemap"
)

var (
	randomSeed   = flag.Uint64("random.seed", 1, "first seed of TestRandomInput")
	randomInputs = flag.Int("random.inputs", 0, "TestRandomInput tries every start, with further seeds until it has sent this many inputs")
)

// sessionLength is the number of random inputs from one start.
const sessionLength = 100

// TestRandomInput drives the whole app from items of the course. A seed determines all inputs. With -random.inputs, it starts
// from every item in every language.
func TestRandomInput(t *testing.T) {
	tier.Slow(t)
	isSampled := *randomInputs == 0
	items := course.Items()
	if isSampled {
		items = sampleItems(t)
	}
	starts := []string{"home", "library", "comparison"}
	for _, it := range items {
		starts = append(starts, it.ID())
	}
	sent := 0
	for seed := *randomSeed; sent < max(1, *randomInputs) && !t.Failed(); seed++ {
		before := sent
		for _, start := range starts {
			languages := i18n.Languages()
			if isSampled {
				languages = tier.Sample(t, 1, languages, start)
			}
			for _, language := range languages {
				t.Run(fmt.Sprint(start, "-", language, "-", seed), func(t *testing.T) {
					defer i18n.Use(language)()
					s := newSession(t, start, seed)
					defer func() { sent += len(s.inputs) }()
					s.run()
				})
			}
		}
		if sent == before {
			t.Fatalf("-run selects no start of seed %d", seed)
		}
	}
	t.Logf("%d inputs", sent)
}

// A session runs an app as Bubble Tea would, but in a fixed order, and checks each frame.
type session struct {
	*testing.T
	start  string
	seed   uint64
	random *rand.Rand
	opts   Options

	app     *App
	cancel  func()
	quit    bool
	frame   string    // the latest view, without styles
	pending []tea.Cmd // commands that have not run

	inputs        []input
	mayAskForFile map[screen]bool
}

func newSession(t *testing.T, start string, seed uint64) *session {
	hash := fnv.New64a()
	hash.Write([]byte(start + i18n.Language()))
	r := rand.New(rand.NewPCG(seed, hash.Sum64()))
	dir := t.TempDir()
	t.Chdir(dir)
	ascii := r.IntN(8) == 0
	opts := Options{Seed: 1, Look: uitest.PlainLook(ascii), Progress: filepath.Join(dir, "progress.json"), Locks: filepath.Join(dir, "locks")}
	opts.Confirmer = pick(r, agreeing(), agreeing(), differing(), unavailable())
	if r.IntN(2) == 0 {
		opts.Look = look.New(colorprofile.ANSI256, look.DarkBackground, ascii)
	}
	return &session{T: t, start: start, seed: seed, random: r, opts: opts, mayAskForFile: map[screen]bool{}}
}

func (s *session) run() {
	s.launch(randomSize(s.random))
	defer s.stop()
	for len(s.inputs) < sessionLength {
		msgs := s.nextInputs()
		for _, msg := range msgs {
			if s.isSafe(msg) {
				s.play(input{msg, len(msgs) < 3 && s.random.IntN(12) == 0})
			}
		}
	}
	s.play(input{msg: size(80, 24)})
	s.checkHelpAndLanguage()
	if s.random.IntN(2) == 0 {
		s.checkEscapeLeadsHome()
	}
	s.checkInterruptQuits()
}

// fail ends the session, and prints how to repeat it.
func (s *session) fail(format string, args ...any) {
	s.Helper()
	s.Fatalf("%s\n\n%s\n\nInputs, where & means that the next one did not wait: %v\n\nReplay: go test ./tui -run '^%s$' -random.inputs=1 -random.seed=%d",
		fmt.Sprintf(format, args...), s.frame, s.inputs, s.Name(), s.seed)
}

// launch starts the app, and opens the session's start.
func (s *session) launch(window tea.WindowSizeMsg) {
	ctx, cancel := context.WithCancel(s.Context())
	app, err := Browse(ctx, s.opts)
	if err != nil {
		s.Fatal(err)
	}
	s.app, s.cancel = app, cancel
	s.quit, s.pending = false, nil
	opening := presses()
	switch it := course.Find(s.start); {
	case s.start == "library":
		opening = presses("l")
	case s.start == "comparison":
		opening = presses("l", "enter", "c")
	case it != nil:
		opening = presses(keysToOpen(app, it)...)
	}
	for _, msg := range append([]tea.Msg{window}, opening...) {
		s.update(msg)
		s.finishCommands()
	}
	if it := course.Find(s.start); it != nil && app.item != it {
		s.fail("%s did not open", s.start)
	}
}

// keysToOpen shows an item's chapter, and returns the keys that then start the item.
func keysToOpen(a *App, it *course.Item) []string {
	a.course.OpenChapter(it.Chapter.Number)
	toTop := slices.Repeat([]string{"up"}, len(it.Chapter.Items))
	return slices.Concat(toTop, slices.Repeat([]string{"down"}, slices.Index(it.Chapter.Items, it)), []string{"enter"})
}

func (s *session) stop() {
	s.cancel()
	for _, screen := range s.app.screens {
		if shell, ok := screen.(*shellScreen); ok {
			shell.Close()
		}
	}
}

// guard calls f, and fails if it panics or hangs. The timeout is far longer than even a slow machine needs.
func (s *session) guard(what string, f func()) {
	const timeout = 3 * time.Minute
	panicked := make(chan string, 1)
	go func() {
		defer close(panicked)
		defer func() {
			if r := recover(); r != nil {
				panicked <- fmt.Sprintf("%v\n%s", r, debug.Stack())
			}
		}()
		f()
	}()
	select {
	case report, ok := <-panicked:
		if ok {
			s.fail("%s panics: %s", what, report)
		}
	case <-time.After(timeout):
		stacks := make([]byte, 1<<16)
		s.fail("%s hangs:\n%s", what, stacks[:runtime.Stack(stacks, true)])
	}
}

// update delivers a message, and checks the next frame.
func (s *session) update(msg tea.Msg) {
	var cmd tea.Cmd
	var view string
	s.guard("the app", func() {
		_, cmd = s.app.Update(msg)
		view = s.app.View().Content
	})
	if cmd != nil && !teatest.IsTimer(cmd) { // a timer by itself belongs to playback, and would take seconds
		s.pending = append(s.pending, cmd)
	}
	if s.app.Err() != nil {
		s.fail("the app failed: %v", s.app.Err())
	}
	if s.app.top() != nil {
		s.frame = uitest.Plain(view)
		s.checkFrame(view)
	}
}

func (s *session) finishCommands() {
	for len(s.pending) > 0 && !s.quit {
		cmd := s.pending[0]
		s.pending = s.pending[1:]
		var msg tea.Msg
		s.guard("a command", func() { msg = cmd() })
		switch msg := msg.(type) {
		case nil, tea.SuspendMsg:
		case tea.QuitMsg:
			s.quit = true
		case tea.BatchMsg:
			s.pending = append(s.pending, slices.DeleteFunc(slices.Clone(msg), teatest.IsTimer)...)
		default:
			s.update(msg)
		}
	}
}

// showProgress lets the timers of the pending work fire before that work finishes.
func (s *session) showProgress() {
	pending := s.pending
	s.pending = nil
	for _, cmd := range pending {
		var msg tea.Msg
		s.guard("a command", func() { msg = cmd() })
		batch, ok := msg.(tea.BatchMsg)
		if !ok {
			batch = tea.BatchMsg{func() tea.Msg { return msg }}
		}
		for _, cmd := range batch {
			if teatest.IsTimer(cmd) {
				s.update(cmd())
			} else {
				s.pending = append(s.pending, cmd)
			}
		}
	}
}

// play performs an input. If the app has ended, it starts it again.
func (s *session) play(in input) {
	s.inputs = append(s.inputs, in)
	isSettled := len(s.pending) == 0
	before := s.observe(in.msg)
	switch in.msg.(type) {
	case waitForProgress:
		s.showProgress()
	case killAndRestart:
		s.quit = true
	default:
		s.update(in.msg)
	}
	if !in.hurried || s.app.top() == nil {
		s.finishCommands()
	}
	if s.quit {
		s.stop()
		s.launch(size(s.app.w, s.app.h))
	}
	if isSettled && len(s.pending) == 0 {
		s.checkNothingIsLost(before)
	}
}

func (s *session) isSmall() bool { return s.app.w < fullWidth || s.app.h < fullHeight }

// isEditing reports whether keys reach the editor.
func (s *session) isEditing() bool { return offersUndo(s.app.top()) }

func (s *session) keyBar() string { return s.frame[strings.LastIndex(s.frame, "\n")+1:] }

var (
	yesKey        = regexp.MustCompile(`^ y \S`)
	doubledBorder = regexp.MustCompile(`(?m)^╰─.*\n╰─`)
	leaveKey      = regexp.MustCompile(`(^ |  )(esc|q|quit) [^ …~]`)
)

func (s *session) asksYesOrNo() bool { return yesKey.MatchString(s.keyBar()) }

// isLegible reports whether the window has room for a question and its keys.
func (s *session) isLegible() bool { return s.app.w >= 30 && s.app.h >= 5 }

// checkFrame checks that a view fills the window exactly, and names a key that leaves.
func (s *session) checkFrame(view string) {
	lines := strings.Split(view, "\n")
	if len(lines) != s.app.h {
		s.fail("%d lines in a window of %d", len(lines), s.app.h)
	}
	for i, line := range lines {
		if w := teatest.Width(line); w != s.app.w {
			s.fail("line %d takes %d cells in a window of %d: %+q", i+1, w, s.app.w, line)
		}
		if strings.ContainsFunc(teatest.WithoutStyles(line), unicode.IsControl) {
			s.fail("line %d has a control character: %+q", i+1, line)
		}
	}
	if doubledBorder.MatchString(s.frame) {
		s.fail("a bottom border is doubled")
	}
	if s.isLegible() && !leaveKey.MatchString(s.keyBar()) {
		s.fail("no key to leave is named")
	}
}

// An observation is what the user has and sees just before an input.
type observation struct {
	input    string // the name of the key, or of the input if it is not a key
	edits    bool   // the input may edit the code
	answered bool   // the input answers a question that is on the screen, or that the window is too small to read
	pasted   string

	files    []string     // the contents of the user's drafts
	finished []string     // the IDs of the finished items
	shell    *shellScreen // an unfinished session, or nil
}

func (s *session) observe(msg tea.Msg) observation {
	o := observation{input: input{msg: msg}.String(), files: s.readLocks(`\.draft`), finished: s.finishedItems()}
	if paste, ok := msg.(tea.PasteMsg); ok { // in the shell, it may submit a line
		o.edits = s.isEditing()
		if strings.Contains(s.keyBar(), "ctrl+s") {
			o.pasted = paste.Content
		}
		return o
	}
	k, isKey := s.app.targets.Translate(msg).(tea.KeyPressMsg)
	if !isKey {
		return o
	}
	o.input = k.String()
	o.edits = s.isEditing() && !slices.Contains(commandKeys, o.input)
	o.answered = strings.EqualFold(o.input, "y") && (s.asksYesOrNo() || !s.isLegible())
	// A line that the user submits may be "next" or "quit", which need no question.
	submits := k.Code == tea.KeyEnter
	if shell, ok := s.app.top().(*shellScreen); ok && !submits && s.isLegible() && !strings.Contains(s.frame, "FILE") {
		if progress, commands := shell.Progress(); commands > 0 && !progress.Solved {
			o.shell = shell
		}
	}
	return o
}

// checkNothingIsLost checks that only an edit or the answer to a question has taken anything from the user.
func (s *session) checkNothingIsLost(before observation) {
	onDisk := s.readLocks("")
	for _, draft := range before.files {
		if !slices.Contains(onDisk, draft) && !before.edits && !before.answered {
			s.fail("%s lost this code without a question:\n%s", before.input, draft)
		}
	}
	hasPaste := func(text string) bool { return strings.Contains(text, before.pasted) }
	if strings.HasPrefix(before.pasted, "#"+marker) && !slices.ContainsFunc(onDisk, hasPaste) {
		s.fail("a kill would lose %s", before.pasted)
	}
	if before.shell != nil && !slices.Contains(s.app.screens, screen(before.shell)) {
		s.fail("%s closed the shell without a question", before.input)
	}
	finished := s.finishedItems()
	for _, id := range before.finished {
		if !slices.Contains(finished, id) && !before.answered {
			s.fail("after %s, %s is no longer finished", before.input, id)
		}
	}
}

// readLocks returns the contents of the user's files whose names match a pattern.
func (s *session) readLocks(pattern string) []string {
	name, texts := regexp.MustCompile(pattern), map[string]bool{}
	filepath.WalkDir(s.opts.Locks, func(path string, _ fs.DirEntry, _ error) error {
		if text, err := os.ReadFile(path); err == nil && name.MatchString(filepath.Base(path)) {
			texts[strings.TrimRight(string(text), "\n")] = true // saving normalizes the end
		}
		return nil
	})
	return slices.Collect(maps.Keys(texts))
}

func (s *session) finishedItems() (ids []string) {
	for _, it := range course.Items() {
		if s.app.course.Finished(it) {
			ids = append(ids, it.ID())
		}
	}
	return ids
}

func (s *session) press(name string) { s.play(input{msg: teatest.Key(name)}) }

func (s *session) showsHelp() bool {
	return strings.Contains(s.frame, " "+messages.T("help.title")+" ") && isHelpBar(s.keyBar())
}

func isHelpBar(bar string) bool {
	return strings.Contains(bar, " "+keytext.HintFor(keys.Pager, keys.Up).Label+"  esc ")
}

// checkHelpAndLanguage checks F1 and F2, wherever the session has ended.
func (s *session) checkHelpAndLanguage() {
	if s.press("f1"); !s.showsHelp() { // it may have been open already
		s.press("f1")
	}
	s.press("end")
	for range i18n.Languages() {
		next := i18n.NextLanguage()
		s.press("f2")
		s.press("end")
		if i18n.Language() != next || !strings.Contains(s.frame, keytext.Heading("everywhere")) {
			s.fail("F1 and F2 do not show the help in %s", next)
		}
	}
	s.press("esc")
}

func (s *session) checkEscapeLeadsHome() {
	const maxPresses = 30
	app := s.app
	for range maxPresses {
		if s.press("esc"); s.asksYesOrNo() {
			s.press("y")
		}
		if isActive[*coursemap.Model](s.app) {
			break
		}
	}
	s.press("esc")
	s.press("esc")
	home := s.frame
	if s.press("esc"); s.app != app || !isActive[*coursemap.Model](s.app) || s.frame != home {
		s.fail("Esc does not lead to the home screen and stay there")
	}
}

func (s *session) checkInterruptQuits() {
	app := s.app
	if s.press("ctrl+c"); s.app == app {
		s.press("ctrl+c")
	}
	if s.app == app {
		s.fail("Ctrl-C twice does not quit")
	}
}
