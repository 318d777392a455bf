package tui

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/rivo/uniseg"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/player"
)

// These tests change the language of the process, so they must not run in parallel with others.

var (
	// englishWords matches words that occur in nearly every English sentence, but not in names or commands.
	englishWords       = regexp.MustCompile(`[ │]([Tt]he|an|is|are|was|has|of|to|its?|and|by|with|without|clients?) [a-z]`)
	leadingPunctuation = regexp.MustCompile(`(?m)(^|│) *[，。、；：？！）]`)
	// codePane matches the lock's code, whose keywords are English.
	codePane = regexp.MustCompile(`╭ 代码 [^╰]*`)
)

// checkScreen checks an 80×24 screen for English, bad line breaks and misaligned pane borders.
func checkScreen(t *testing.T, screen string) {
	t.Helper()
	checkScreenOfWidth(t, screen, 80)
}

func checkScreenOfWidth(t *testing.T, screen string, width int) {
	t.Helper()
	for _, re := range []*regexp.Regexp{englishWords, leadingPunctuation} {
		if found := re.FindString(codePane.ReplaceAllString(screen, "")); found != "" {
			t.Fatalf("found %q:\n%s", found, screen)
		}
	}
	var grid [][]rune // measured with a different library from the one that the UI uses
	for line := range strings.SplitSeq(screen, "\n") {
		var row []rune
		for _, r := range line {
			row = append(row, r)
			if r > '~' && uniseg.StringWidth(string(r)) == 2 {
				row = append(row, ' ')
			}
		}
		grid = append(grid, row)
		if len(row) != width {
			t.Fatalf("line %d is %d cells wide:\n%s", len(grid), len(row), screen)
		}
	}
	for y, row := range grid[:len(grid)-1] {
		for x, r := range row {
			outer, between := x == 0 || x == len(row)-1, row[0] == '╭' && row[len(row)-1] == '╮' && r != '│'
			if !strings.ContainsRune("╭╮│", r) || !outer && !between {
				continue
			}
			end := y + 1
			for end < len(grid)-1 && grid[end][x] == '│' {
				end++
			}
			if !strings.ContainsRune("╰╯", grid[end][x]) {
				t.Fatalf("the border in column %d breaks at line %d:\n%s", x+1, end+1, screen)
			}
		}
	}
}

func TestEveryStepInChinese(t *testing.T) {
	tier.Slow(t)
	defer i18n.Use("zh")()
	type view struct {
		keys   string
		window [2]int
	}
	inOtherViews := uitest.SampleLessons(t)
	for _, name := range scenarios.Names() {
		t.Run(name, func(t *testing.T) {
			rec := uitest.Record(t, name)
			views := []view{{"", tier.SmallWindow}}
			if slices.Contains(inOtherViews, name) {
				views = append(views, view{"esc T 3", tier.SmallWindow}, view{"", tier.LargeWindow})
			}
			for _, view := range views {
				m := player.New(rec, player.Options{})
				m.SetSize(view.window[0], view.window[1])
				for key := range strings.FieldsSeq(view.keys) {
					m.Update(uitest.Key(key))
				}
				for range len(rec.Steps()) + 2*len(rec.Questions) {
					checkScreenOfWidth(t, m.View(), view.window[0])
					if m.AtEnd() {
						break
					}
					m.Update(uitest.Key("enter")) // also answers a question
				}
				if !m.AtEnd() {
					t.Fatalf("the lesson did not end:\n%s", m.View())
				}
				m.Update(uitest.Key("right"))
				checkScreenOfWidth(t, m.View(), view.window[0])
			}
		})
	}
}

func TestLessonListInChinese(t *testing.T) {
	tier.Slow(t)
	defer i18n.Use("en")()
	d := startBrowser(t, Options{})
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.press("L", "羊群效应")
	const sandbox, claims = 1, 2
	for range len(scenarios.Names()) + len(catalog.TaskNames()) + sandbox + len(catalog.ChallengeNames()) + claims {
		checkScreen(t, d.View())
		d.press("j")
	}
	d.press("k")
	d.press("L", "Is this claim true?", "False.")
	d.press("/")
	d.press("惊群", "The herd effect")
}

func TestLanguageSwitchKeepsState(t *testing.T) {
	defer i18n.Use("en")()
	for _, name := range []string{"crash-ephemeral", "table"} {
		rec := uitest.Record(t, name)
		after := func(language string, steps int, key string) string {
			i18n.Use(language)
			m := player.New(rec, player.Options{})
			m.SetSize(100, 80)
			m.Update(uitest.Key("s"))
			for range steps {
				m.Update(uitest.Key("enter"))
			}
			m.View()
			m.Update(uitest.Key(key))
			return m.View()
		}
		for steps := range len(rec.Steps()) + 2 {
			switched := after("en", steps, "L")
			if want := after(i18n.Languages()[1], steps, "ctrl+u"); switched != want {
				t.Fatalf("%s: after switching:\n%s\nwant:\n%s", name, switched, want)
			}
		}
	}
}

// A session with an edit and a counterexample must leave the same files and link in both languages.
func TestStoredDataIgnoresLanguage(t *testing.T) {
	session := func(language, comment string) (stored []string) {
		defer i18n.Use(language)()
		dir := t.TempDir()
		plan := uitest.Record(t, "crash-persistent").Plan
		d := &driver{T: t, App: Play(t.Context(), plan, "crash-persistent", Options{NoQuiz: true, Locks: dir, Progress: filepath.Join(dir, "progress.json")})}
		d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
		d.runCmd(d.Init())
		d.press("E", comment)
		for _, key := range []string{"end", "enter", "# 我的注释", "ctrl+s", "p"} {
			d.press(key)
		}
		rec := d.top().(*player.Model).Recording()
		if rec.Plan.Scenario.Chapter != "Counterexample" {
			t.Fatalf("no counterexample:\n%s", d.View())
		}
		if language == "zh" {
			checkScreen(t, d.View())
		}
		link, err := rec.Link(0)
		if err != nil {
			t.Fatal(err)
		}
		var trace bytes.Buffer
		if err := rec.SaveTrace(&trace); err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{"exercise-crash-persistent/persistent.star", "progress.json"} {
			data, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				t.Fatal(err)
			}
			stored = append(stored, string(data))
		}
		return append(stored, link, trace.String())
	}
	want := session("en", "false if it does not")
	for i, got := range session("zh", "节点不存在时为假") {
		if got != want[i] {
			t.Errorf("Chinese: %.2000q\nEnglish: %.2000q", got, want[i])
		}
	}
}
