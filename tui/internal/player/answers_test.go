package player

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

// compact removes the spaces and frames from a screen or a text, so that wrapping does not matter.
func compact(text string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(text, "│", "")), "")
}

func readAnswer(t *testing.T, name string) (lesson, code string) {
	lesson, _, _ = strings.Cut(name, "--")
	return lesson, readFile(t, filepath.Join("testdata", "answers", name+".star"))
}

func TestFirstScreenRevealsTheSlip(t *testing.T) {
	tier.Slow(t)
	rows := 0
	for row := range strings.Lines(readFile(t, "testdata/answers/expected.tsv")) {
		if strings.HasPrefix(row, "#") {
			continue
		}
		rows++
		fields := strings.Split(strings.TrimSpace(row), "\t")
		t.Run(fields[0], func(t *testing.T) {
			lesson, code := readAnswer(t, fields[0])
			d, _ := openEditable(t, lesson)
			d.m.SetSize(80, 24)
			if d.run(d.m.Init()); !d.m.isEditing() {
				d.press("E")
			}
			if d.answer(code); !d.m.isEditing() { // invalid code stays in the editor
				d.expectResult(exercise.Failed)
			}
			screen := d.screen()
			for _, field := range fields[1:] {
				text, isUnwanted := strings.CutPrefix(field, "!")
				if strings.Contains(compact(screen), compact(text)) == isUnwanted {
					t.Errorf("want %q:\n%s", field, screen)
				}
			}
		})
	}
	if files, _ := filepath.Glob("testdata/answers/*.star"); len(files) != rows {
		t.Errorf("expected.tsv has %d rows for %d answers", rows, len(files))
	}
}

// The answers are model-written, and their faulty lines and causing moves are model-labelled.
func TestFirstBoardShowsTheLineAndTheMove(t *testing.T) {
	tier.Slow(t)
	const knownMiss = "orphan--else-return-none.star" // a note of three rows leaves none for its second create
	for _, row := range strings.Split(strings.TrimSpace(readFile(t, "testdata/boards/expected.tsv")), "\n")[1:] {
		fields := strings.Split(row, "\t")
		file, lesson, number, move := fields[0], fields[1], fields[2], fields[3]
		t.Run(file, func(t *testing.T) {
			code := readFile(t, filepath.Join("testdata", "boards", file))
			n, _ := strconv.Atoi(number)
			line, _, _ := strings.Cut(strings.Split(code, "\n")[n-1], "  #")
			d, _ := openEditable(t, lesson)
			d.m.SetSize(80, 24)
			d.run(d.m.openExercise())
			screen := d.answer(code).expectBoard().screen()
			if !strings.Contains(compact(screen), number+compact(line)) {
				t.Errorf("want line %s:\n%s", number, screen)
			}
			text := strings.Join(strings.Fields(strings.ReplaceAll(screen, "│", "")), " ")
			if !regexp.MustCompile(move).MatchString(text) && file != knownMiss {
				t.Errorf("want the move %q:\n%s", move, screen)
			}
		})
	}
}

// adviceInWords holds the replacements, as pairs of old and new text, that follow advice which gives no whole line.
var adviceInWords = map[string][]string{
	"crash-persistent--chat-reply":  {"Sure! Use an ephemeral node:\n\n```python\n", "", "```\n", ""},
	"crash-persistent--quoted-mode": {`"EPHEMERAL"`, "EPHEMERAL"},
	"given-up--del":                 {"del my.place", "delete(my.place)"},
	"given-up--hides-children":      {"children = ", "names = ", "(children,", "(names,"},
	"given-up--local-place":         {"place", "my.place"},
	"given-up--nested":              {"    def give_up(my):\n    ", "def give_up(my):\n"},
	"given-up--no-parameter":        {"def give_up():", "def give_up(my):"},
	"given-up--try-except": {
		"try:\n        delete(my.place)", `result = catch("NoNodeError", delete, my.place)`,
		"except NoNodeError:", `if result == "NoNodeError":`,
	},
	"predecessor-died--return-zero": {"return 0", "return"},
}

// An answer has only one slip, so a learner who follows "change the line to" to the letter must then pass.
func TestFollowingTheAdviceSolvesTheExercise(t *testing.T) {
	tier.Slow(t)
	files, err := os.ReadDir("testdata/answers")
	if err != nil {
		t.Fatal(err)
	}
	corrected := map[string]*scenarios.Plan{}
	for _, file := range files {
		name, isAnswer := strings.CutSuffix(file.Name(), ".star")
		if !isAnswer {
			continue
		}
		lesson, code := readAnswer(t, name)
		task := uitest.Record(t, lesson).Plan
		p, err := task.WithScript("answer.star", code)
		problems, _ := errors.AsType[mistake.Errors](err)
		if err == nil {
			problems = p.Recipe.Warnings()
		}
		edited := followAdvice(code, problems)
		if replacements := adviceInWords[name]; replacements != nil {
			edited = strings.NewReplacer(replacements...).Replace(code)
		}
		if edited == code {
			continue
		}
		if p, err = task.WithScript("answer.star", edited); err != nil {
			t.Errorf("%s: %v\n%s", name, err, edited)
			continue
		}
		if warnings := p.Recipe.Warnings(); len(warnings) > 0 {
			t.Errorf("%s has the warnings %v:\n%s", name, warnings, edited)
		}
		corrected[name] = p
	}
	if len(corrected) < 16 {
		t.Errorf("only %d answers get a replacement line", len(corrected))
	}
	for _, name := range tier.Sample(t, 3, slices.Sorted(maps.Keys(corrected)), "graded") {
		p := corrected[name]
		if out, err := check.Exercise(t.Context(), p, check.Options{}); err != nil || !out.Holds() {
			t.Errorf("%s does not pass (error %v):\n%s", name, err, p.Recipe.Inlined())
		}
	}
}

func followAdvice(code string, problems []*mistake.Error) string {
	lines := strings.Split(code, "\n")
	for _, p := range problems {
		if _, replacement, ok := strings.Cut(p.Found, "; change the line to: "); ok {
			replacement, _, _ = strings.Cut(replacement, "\n")
			line := lines[p.Line-1]
			lines[p.Line-1] = strings.TrimSuffix(line, strings.TrimLeft(line, " \t")) + replacement
		}
	}
	return strings.Join(lines, "\n")
}
