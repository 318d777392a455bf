package catalog_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/i18n/search"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/service"
	"lockstep/scenarios"
)

func bestMatch(query string) search.Result {
	for _, r := range scenarios.SearchIndex().Search(query) {
		if r.Kind == search.Lesson {
			return r
		}
	}
	return search.Result{}
}

func serviceOf(t *testing.T, lesson string) *service.Descriptor {
	return service.Of(fixture.LessonPlan(t, lesson).Recipe.On)
}

func TestSearchAnswersQueries(t *testing.T) {
	data, err := os.ReadFile("testdata/queries.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		if query, want, ok := strings.Cut(line, "\t"); ok && !slices.Contains(strings.Fields(want), bestMatch(query).Name) {
			t.Errorf("%s: got %v, want first %s; adjust the lessons' tags and questions, or testdata/queries.tsv",
				query, scenarios.SearchIndex().Lessons(query), want)
		}
	}
}

func TestSearchGivesAnswerOrNothing(t *testing.T) {
	data, err := os.ReadFile("testdata/answers.tsv")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		query, want, ok := strings.Cut(strings.TrimSpace(line), "\t")
		if !ok {
			continue
		}
		var names []string
		for _, r := range scenarios.SearchIndex().Search(query) {
			names = append(names, r.Name)
		}
		const maxResults = 5
		switch {
		case len(names) > maxResults:
			t.Errorf("%s: too many results: %v", query, names)
		case append(names, "none")[0] != want:
			t.Errorf("%s: got %v, want first %s", query, names, want)
		}
	}
}

func TestAnswerDoesNotHideLessons(t *testing.T) {
	for query, want := range map[string]string{
		"my predecessor node does not exist, do I have the lock": "predecessor-died",
		"NoNodeException when I watch my predecessor":            "predecessor-died",
		"前驱节点不存在":                                                "predecessor-died",
		"NoNode when I release after my session expired":         "after-expiry",
		"NoAuth in my leader election":                           "election",
		"Insufficient permission : /lock":                        "",
	} {
		var lessons []string
		for _, m := range scenarios.SearchIndex().Lessons(query) {
			lessons = append(lessons, m.Name)
		}
		if first := scenarios.SearchIndex().Search(query)[0]; first.Kind != search.Answer {
			t.Errorf("%s: the first result is %s, not an answer", query, first.Name)
		}
		if found := slices.Contains(lessons, want); !found && (want != "" || lessons != nil) {
			t.Errorf("%s: got the lessons %v, want %q", query, lessons, want)
		}
	}
}

// A phrase of only ignored words would answer every query.
func TestAnswersMatchOnlyTheirPhrases(t *testing.T) {
	for i, e := range scenarios.SearchIndex().Entries {
		for n, phrase := range scenarios.SearchIndex().Documents[i] {
			if e.Kind == search.Answer && len(phrase.Terms) == 0 {
				t.Errorf("phrase %d of %s has no terms", n+1, e.Name)
			}
		}
	}
}

func TestSearchFindsEveryLesson(t *testing.T) {
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		if len(s.Questions) == 0 {
			t.Errorf("%s lists no search questions; add the key questions, with what a user would ask", name)
		}
		if got := bestMatch(name).Name; got != name {
			t.Errorf("a search for %s finds %q first; choose a more distinctive name", name, got)
		}
		cue := ""
		if d := serviceOf(t, name); !d.Sessions {
			cue = d.Messages + ": "
		}
		for _, question := range s.Questions {
			for _, language := range i18n.Languages() {
				query := cue + i18n.TextIn(language, question)
				if got := bestMatch(query); got.Name != name {
					t.Errorf("a search for %q finds %q first, want %s; reword the question or add tags", query, got.Name, name)
				}
			}
		}
	}
}

func TestSymptomFindsZooKeeperLessonFirst(t *testing.T) {
	for symptom, other := range map[string]string{
		"waiter never wakes up":       "missed-unlock",
		"deleted someone else's lock": "redis-delete",
		"lock lost after restart":     "redlock-restart",
		"锁过期了任务还没执行完":                 "watchdog",
	} {
		if !serviceOf(t, bestMatch(symptom).Name).Sessions {
			t.Errorf("%s: got %v, want a ZooKeeper lesson first", symptom, scenarios.SearchIndex().Lessons(symptom))
		}
		if !slices.ContainsFunc(scenarios.SearchIndex().Lessons(symptom), func(m search.Result) bool { return m.Name == other }) {
			t.Errorf("%s: got %v, want %s among them", symptom, scenarios.SearchIndex().Lessons(symptom), other)
		}
		if got := bestMatch("redis " + symptom).Name; got != other {
			t.Errorf("redis %s: got %s first, want %s", symptom, got, other)
		}
	}
}

func TestSearchFindsEveryKind(t *testing.T) {
	const odd = "A ZooKeeper ensemble needs an odd number of servers."
	for query, want := range map[string]search.Entry{
		"try lock":                   {Kind: search.Lesson, Name: "given-up"},
		"ephemeralOwner":             {Kind: search.Lesson, Name: "crash-ephemeral"},
		"dataVersion":                {Kind: search.Activity, Name: catalog.TaskKey("version")},
		"为什么要部署奇数个节点":                {Kind: search.Claim, Name: odd},
		"odd number of servers":      {Kind: search.Claim, Name: odd},
		"czxid":                      {Kind: search.Term, Name: "czxid"},
		"optimistic locking":         {Kind: search.Activity, Name: catalog.TaskKey("version")},
		"乐观锁":                        {Kind: search.Activity, Name: catalog.TaskKey("version")},
		"how many servers do I need": {Kind: search.Lesson, Name: "minority"},
		"what is a zxid?":            {Kind: search.Term, Name: "zxid"},
	} {
		if got := scenarios.SearchIndex().Search(query); len(got) == 0 || got[0].Entry != want {
			t.Errorf("%s: got %v, want first %v", query, got, want)
		}
	}
	for _, e := range scenarios.SearchIndex().Entries {
		if title, _ := e.Describe(); title != "" && !slices.ContainsFunc(scenarios.SearchIndex().Search(title), func(r search.Result) bool { return r.Entry == e }) {
			t.Errorf("%q does not find %v", title, e)
		}
	}
}

// titlesByEntry returns the titles under which the library and the course list each entry, in the display language.
func titlesByEntry(t *testing.T) map[search.Entry][]string {
	titles := map[search.Entry][]string{}
	add := func(kind search.Kind, name, title string) {
		e := search.Entry{Kind: kind, Name: name}
		titles[e] = append(titles[e], title)
	}
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		add(search.Lesson, name, i18n.Text(s.Title))
	}
	activities, err := catalog.Activities()
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range activities {
		add(search.Activity, a.Key, i18n.Text(a.Title))
	}
	for _, item := range course.Items() {
		switch item.Kind {
		case course.Type:
			add(search.Activity, catalog.TaskKey(item.Name), item.Title())
		case course.Break:
			add(search.Activity, catalog.ChallengeKey(item.Name), item.Title())
		default:
			add(search.Lesson, item.Name, item.Title())
		}
	}
	for _, e := range scenarios.SearchIndex().Entries {
		if title, _ := e.Describe(); title != "" {
			add(e.Kind, e.Name, title)
		}
	}
	return titles
}

func TestEveryPrefixOfTitleFindsEntry(t *testing.T) {
	tier.Slow(t)
	x := scenarios.SearchIndex()
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		titles := titlesByEntry(t)
		restore()
		for _, e := range x.Entries {
			for _, title := range titles[e] {
				for n := range utf8.RuneCountInString(title) {
					prefix := search.Start(title, n+1)
					if !slices.ContainsFunc(x.Search(prefix), func(r search.Result) bool { return r.Entry == e }) {
						t.Errorf("%q does not find %v", prefix, e)
					}
				}
			}
		}
	}
}

func TestStartOfTitleFindsItsPageFirst(t *testing.T) {
	for _, query := range []string{"redis f", "redis fail", "REDIS FAILO", "Redis 主从", "Redis 故障", "redis故障转"} {
		if got := scenarios.SearchIndex().Search(query); len(got) == 0 || got[0].Name != "redis-failover" {
			t.Errorf("%s: got %v, want first redis-failover", query, got)
		}
	}
}

func TestSearchRejectsUnrelatedQueries(t *testing.T) {
	for _, query := range []string{"", "xyzzy", "???", "\xff", "why is the", "banana bread recipe oven", "今天天气很好"} {
		if got := scenarios.SearchIndex().Lessons(query); len(got) > 0 {
			t.Errorf("%q: got %v", query, got)
		}
	}
}

func TestClosestHasPartOfTheQuery(t *testing.T) {
	for query, want := range map[string]string{
		"JVM pauses":                         "gc-pause",
		"how are sequence numbers generated": "sorted-by-name",
		"一个真正的写数据流程是怎么样的":                    "write",
	} {
		got := scenarios.SearchIndex().Closest(query)
		if len(got) != 3 || !slices.ContainsFunc(got, func(r search.Result) bool { return r.Name == want }) {
			t.Errorf("%s: got %v, want three results with %s", query, got, want)
		}
	}
	for _, query := range []string{"", "xyzzy", "why is the", "今天天气很好"} {
		if got := scenarios.SearchIndex().Closest(query); len(got) > 0 {
			t.Errorf("%q: got %v", query, got)
		}
	}
}

func FuzzSearch(f *testing.F) {
	f.Add("zk临时节点 isn't deleted?")
	f.Fuzz(func(t *testing.T, query string) {
		if a, b := scenarios.SearchIndex().Lessons(query), scenarios.SearchIndex().Lessons(" "+query+" "); !slices.Equal(a, b) {
			t.Errorf("outer spaces change %v to %v", a, b)
		}
	})
}

func TestSearchKnowsTermsOfZooKeeperPaper(t *testing.T) {
	for query, want := range map[string]string{
		"FIFO client order":               "stale-read",
		"simple lock":                     "herd",
		"simple lock without herd effect": "queue",
	} {
		if got := bestMatch(query).Name; got != want {
			t.Errorf("%q finds %q, want %q", query, got, want)
		}
	}
}
