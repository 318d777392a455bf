package course_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// termPatterns matches the uses of each glossary term in English text. A pattern is narrower than the term where the
// word also has an everyday meaning.
var termPatterns = map[string]string{
	"holds": `lock holder`, "znode": `znodes?`, "ephemeral": `ephemeral`, "persistent": `persistent`,
	"sequential": `sequential|sequence numbers?`, "container": `container`, "ttl": `TTL znodes?`,
	"watch": `watch(es|ers?|ed|ing)?`, "session": `sessions?`, "heartbeat": `heartbeats?`, "herd": `herd`,
	"disconnected": `disconnected`, "expiry": `expir(y|es?|ed)`, "tick": `ticks?`, "leader": `leader|followers?`,
	"proposal": `propos(al|es?)|commits?`, "forward": `forward(s|ing)`, "quorum": `quorum`, "epoch": `epoch`, "zxid": `zxid`,
	"key": `keys?`, "row": `rows?`, "token": `((?-i:[A-Z])'s|own|unique) token`, "live": `time to live|TTL|lease`,
	"publish": `publish(es)?|subscribes?`, "replica": `replicas?|master`, "sentinel": `sentinels?`, "account": `protected account`,
	"fencing": `fencing tokens?`, "czxid": `(?-i:czxid)`, "recheck": `rechecking the queue`,
}

func usesTerm(key string) func(string) bool {
	return regexp.MustCompile(`(?i)\b(` + termPatterns[key] + `)\b`).MatchString
}

// shownText returns the text that a learner meets on the way through an item, without asking for more.
func shownText(t *testing.T, it *course.Item) []string {
	texts := []string{it.Introduction()}
	switch it.Kind {
	case course.Type:
		task := findTask(t, it)
		texts = append(texts, task.Goal, task.Introduction(), task.Conclusion)
		for _, step := range task.Steps {
			texts = append(append(texts, step.Text), step.Hints...)
		}
	case course.Break:
		texts = append(texts, challengeText(t, it.Name)...)
	case course.Fix, course.Write:
		exercise := uitest.Record(t, it.Name).Plan.Exercise
		texts = append(append(texts, exercise.Ask), exercise.Hints...)
	default:
		w := walkthrough.New(uitest.Record(t, it.Name), nil)
		for _, step := range w.All() {
			texts = append(texts, step.Why)
		}
		for _, q := range w.Questions {
			texts = append(append(texts, q.Ask, q.Because), q.Choices...)
		}
		for _, p := range w.Summary(false) {
			texts = append(texts, p.Text)
		}
	}
	return texts
}

func findTask(t *testing.T, it *course.Item) *scenarios.ShellTask {
	task, err := scenarios.FindTask(t.Context(), it.Name)
	if err != nil {
		t.Fatal(err)
	}
	return task
}

// challengeText returns a challenge's texts, with the moves that it offers on the way to a win.
func challengeText(t *testing.T, name string) []string {
	c, err := catalog.FindChallenge(name)
	if err != nil {
		t.Fatal(err)
	}
	game, err := check.NewGame(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{c.Goal, c.Conclusion}
	for moves := []string(nil); ; {
		p, err := game.Play(t.Context(), moves)
		if err != nil {
			t.Fatal(err)
		}
		if p.Outlook == check.Won {
			return texts
		}
		for _, choice := range p.Choices {
			texts = append(texts, choice.Text)
		}
		moves = append(moves, p.Best)
	}
}

func TestTermsAreIntroducedOnceBeforeUse(t *testing.T) {
	for key := range i18n.Area("glossary").All() {
		if !strings.Contains(key, ".") && termPatterns[key] == "" {
			t.Errorf("the glossary term %s has no pattern", key)
		}
	}
	known := map[string]bool{}
	checkText := func(where string, texts ...string) {
		for key := range termPatterns {
			if i := slices.IndexFunc(texts, usesTerm(key)); i >= 0 && !known[key] {
				t.Errorf("%s uses the term %s before it is introduced: %s", where, key, texts[i])
			}
		}
	}
	for _, c := range course.Chapters() {
		checkText(c.Name, c.Problem())
		for _, it := range c.Items {
			texts := shownText(t, it)
			for _, key := range it.Terms {
				if known[key] {
					t.Errorf("%s introduces %s again", it.ID(), key)
				}
				if !slices.ContainsFunc(texts, usesTerm(key)) {
					t.Errorf("%s introduces %s without needing it", it.ID(), key)
				}
				known[key] = true
			}
			for _, d := range it.Definitions() {
				texts = append(texts, d.Means)
			}
			checkText(it.ID(), texts...)
		}
		checkText(c.Name, c.Learned()...)
	}
}

// Hints do not count as an introduction, because a learner should not need them.
func TestShellSyntaxIsIntroducedBeforeUse(t *testing.T) {
	told := ""
	for _, it := range course.Items() {
		if it.Kind != course.Type {
			continue
		}
		task := findTask(t, it)
		told += " " + it.Introduction() + " " + task.Text
		for _, step := range task.Steps {
			told += " " + step.Text
		}
		for _, line := range slices.Concat(task.Setup, task.Solution) {
			words := strings.Fields(line)
			if strings.HasSuffix(words[0], ":") {
				if !regexp.MustCompile(`\bc\d:`).MatchString(told) {
					t.Errorf("%s needs %q before session prefixes are introduced", it.ID(), line)
				}
				words = words[1:]
			}
			command := words[0]
			patterns := []string{`\b` + command + `( [A-Zc/\d-]|\))`}
			for _, word := range words[1:] {
				if strings.HasPrefix(word, "-") {
					patterns = append(patterns, `\b`+command+`( -\w)* `+word+`\b|option `+word+` of `+command)
				}
			}
			for _, pattern := range patterns {
				if !regexp.MustCompile(pattern).MatchString(told) {
					t.Errorf("%s needs %q before any text matches %s", it.ID(), line, pattern)
				}
			}
		}
	}
}

// The course and the library order the lessons differently, so no lesson can know which one is next.
func TestLessonsPromiseNoNextLesson(t *testing.T) {
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		if promise := regexp.MustCompile(`(?i)next\s+lesson`).FindString(s.Text); promise != "" {
			t.Errorf("%s mentions the %s", name, promise)
		}
	}
}

func TestChallengesPrecedeTheirAnswers(t *testing.T) {
	items := course.Items()
	for i, it := range items {
		if it.Kind != course.Break {
			continue
		}
		c, err := catalog.FindChallenge(it.Name)
		if err != nil {
			t.Fatal(err)
		}
		if answer := slices.Index(items, course.Find("watch."+c.Lesson)); answer >= 0 && answer < i {
			t.Errorf("the lesson %s precedes %s", c.Lesson, it.ID())
		}
	}
}

func TestEndingPointsToFencingInManual(t *testing.T) {
	const page, section = "docs/libraries.md", "Get a fencing token"
	manual, err := os.ReadFile("../../" + page)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(manual), "# "+section+"\n") {
		t.Errorf("%s has no section %q", page, section)
	}
	for _, language := range i18n.Languages() {
		ending := i18n.Area("course").In(language).T("end.production")
		if !strings.Contains(ending, page) {
			t.Errorf("%s: the ending does not point to %s: %s", language, page, ending)
		}
	}
}

func TestResume(t *testing.T) {
	for _, c := range []struct{ position, finished, want string }{
		{"", "", "break.no-lock"},
		{"", "break.no-lock type.tree watch.queue", "type.watch"},
		{"an item of another version", "break.no-lock", "type.tree"},
		{"watch.queue", "", "watch.queue"},
		{"watch.queue", "watch.queue", "type.queue-recheck"},
		{"break.one-znode", "break.one-znode", ""},
		{course.End, "", ""},
	} {
		finished := func(it *course.Item) bool { return slices.Contains(strings.Fields(c.finished), it.ID()) }
		if got := course.Resume(c.position, finished); got != course.Find(c.want) {
			t.Errorf("from %q with %q finished: got %v, want %q", c.position, c.finished, got, c.want)
		}
	}
}
