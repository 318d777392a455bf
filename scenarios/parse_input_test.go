package scenarios

import (
	"bytes"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"lockstep/trace"
	"lockstep/trace/fault"
)

const inputSample = `title: T
chapter: C
goal: G
lock: queue
processes: [A, B]
job: {hold: 10s, writes: true}
script:
  - say: one two
  - start: all
  - until: ended
expect:
  - A.holds == false
`

func editedSample(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(inputSample) }

func TestEquivalentSpellings(t *testing.T) {
	want := mustRecord(t, mustBind(t, mustParse(t, inputSample), nil))
	for name, text := range map[string]string{
		"CRLF and BOM":     "\ufeff" + editedSample("\n", "\r\n"),
		"UTF-16":           "\xff\xfe" + strings.Join(strings.Split(inputSample, ""), "\x00") + "\x00",
		"tabs":             editedSample(": ", ":\t", "one two", "one\ttwo", "\n", "\t#\tnote\n\t\n\t# note\n"),
		"tab after a dash": editedSample("- ", "-\t"),
		"markers":          "# note\n---\n" + inputSample + "---\n# note\n",
		"directive":        "%YAML 1.2\n---\n" + inputSample + "...\n",
		"values":           editedSample("10s", "10 sec", "true", "Yes", "false", "False"),
		"defaults":         "params: {d: {default: 5 s, min: 1sec}, off: False}\n" + editedSample("10s", "= d * 2", "true", "= not off"),
		"string defaults":  "params: {w: True}\n" + editedSample("true", `= w == "True"`),
		"quoted numbers":   "seed: '1'\nworld: {servers: \"1\"}\n" + inputSample,
		"alias":            editedSample("[A, B]", "&both [A, B]", "all", "*both"),
		"merge":            editedSample("[A, B]", "\n  A: &job\n    hold: 10s\n    <<: {hold: 1s, writes: true}\n  B:\n    <<: [*job, {hold: 2s}]"),
		"JSON": "{\n\t\"title\": \"T\", \"chapter\": \"C\", \"goal\": \"G\", \"lock\": \"queue\",\n\t" +
			`"processes": ["A", "B"], "job": {"hold": "10s", "writes": true}, "script": [{"say": "one two"}, {"start": "all"}, {"until": "ended"}]` + "\n}\n",
	} {
		t.Run(name, func(t *testing.T) {
			got := mustRecord(t, mustBind(t, mustParse(t, text), nil))
			if at, differ := trace.Difference(got.Trace, want.Trace); differ || !got.Result.OK() {
				t.Errorf("the run differs at event %d; expectations: %v", at, got.Result.Expectations)
			}
		})
	}
}

func TestInputDiagnostics(t *testing.T) {
	bomb := "a0: &a0 [x, x]\n"
	for i := range 25 {
		bomb += fmt.Sprintf("a%[1]d: &a%[1]d [*a%[2]d, *a%[2]d]\n", i+1, i)
	}
	for _, c := range []struct{ old, new, at, want string }{
		{"title", "```yaml\ntitle", "1:1", "Markdown code fence"},
		{"title: ", "title：", "1:6", "full-width colon"},
		{"start: ", "start：", "9:10", "full-width colon"},
		{"hold: ", "hold：", "6:11", "full-width colon"},
		{"  - ", "\u00a0\u00a0- ", "8:1", "no-break space"},
		{"  - until", "\u3000- until", "10:1", "full-width space"},
		{"lock: ", "lock:\u00a0", "4:6", "no-break space"},
		{"- start", "– start", "9:3", "typographic dash"},
		{"queue", "“queue”", "4:7", "curly quote"},
		{"queue", "“= true ? 'queue' : 'herd'”", "4:7", "curly quote"},
		{"false", "“x”", "12:16", "curly quote"},
		{"A, B", "A，B", "5:14", "full-width comma"},
		{"one two", "Redis：“锁” {{x}}", "8:22", "undefined: x"},
		{"one two", "\xcb\xf8", "8:10", "save the file as UTF-8"},
		{"10s", "10", "6:13", "write 10s for seconds or 10ms"},
		{"  - start", "\t- start", "9:1", "indent with spaces"},
		{"script:", "# note\n---\nscript:", "8:1", "more than one YAML document"},
		{"[A, B]", "&a [*a]", "5:16", "undefined YAML anchor"},
		{"title", bomb + "title", "14", "expand to too much data"},
	} {
		_, err := Parse("f", []byte(editedSample(c.old, c.new)))
		if first, _, _ := strings.Cut(fmt.Sprint(err), "\n"); !strings.HasPrefix(first, "f:"+c.at+":") || !strings.Contains(first, c.want) {
			t.Errorf("%.40q: got %v, want %s at %s", c.new, err, c.want, c.at)
		}
	}
}

// Unusual names and file formats must survive a trace file, a link and a saved scenario.
func TestInputRoundTrips(t *testing.T) {
	const recipe = "def acquire(my):\n\twhile not create('a', EPHEMERAL):\t# 锁\n\t\tpause(1000)\ndef release(my):\n\tdelete('a')\n"
	scenario := "params: {n: 3, hold-time: 1s}\nlocks: [订单, stock-1]\n" + editedSample("A, B", "worker-1, 张三, worker-10", "10s", "= hold-time",
		"A.holds == false", `worker-1.acquired_ms-1 < 张三.acquired_ms and n-1 == 2 and acquired[0] == "worker-1" and not worker-10.holds`)
	chdirWithFiles(t, map[string]string{
		"MY.STAR":    "\ufeff" + strings.ReplaceAll(recipe, "\n", "\r\n"),
		"FILE.YAML":  strings.Replace(scenario, "queue", "MY.STAR", 1),
		"inline.Yml": strings.Replace(scenario, "queue", strings.ReplaceAll("|\n"+recipe, "\n", "\n  "), 1),
	})
	for _, file := range []string{"MY.STAR", "FILE.YAML", "inline.Yml"} {
		run := mustRecord(t, findPlan(t, file))
		if !run.Result.OK() || len(run.Result.Acquired) != 3 || run.Plan.Recipe.Sources[0].Text != recipe {
			t.Fatalf("%s: %+v", file, run.Result)
		}
		run = mustBranch(t, run, FaultAt(run.Steps()[2].End, FaultMove, fault.Fault{Kind: fault.Crash, Node: run.Plan.Processes[1]}))
		checkLink(t, run, 2)
		if err := saveAndOpen(t, run).CheckEditable(); err != nil {
			t.Errorf("%s: %v", file, err)
		}
		var saved bytes.Buffer
		if err := run.Save(&saved); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		if again := mustRecord(t, mustBind(t, mustParse(t, saved.String()), nil)); !slices.Equal(again.Result.Acquired, run.Result.Acquired) {
			t.Errorf("%s: the saved scenario gives %v", file, again.Result.Acquired)
		}
	}
}

func TestPastedLinks(t *testing.T) {
	const page = "https://example.org/a%20b.html"
	for _, want := range []string{"lesson=queue,set=n=3,move=24+crash+c1,step=5", "lesson=queue,set=a=50%25%2Cstep=1%23%2E"} {
		texts := []string{
			"#" + want + ".", want + ",", "(" + page + "#" + want + ").", "<" + page + "#" + want + ">", "“#" + want + "”。",
			"[run #1](" + page + "#" + want + ")", " #" + want[:9] + "\r\n  " + want[9:] + "\n", page + "%23" + want,
			"#" + url.QueryEscape(want+"."), url.QueryEscape(page + "#" + want), "#" + url.QueryEscape(url.QueryEscape(want)),
		}
		if strings.HasSuffix(want, "step=5") {
			texts = append(texts, strings.ReplaceAll(want, ",", "%2c"), want+"%E3%80%82", "#"+url.PathEscape(want))
		}
		for _, text := range texts {
			if l, err := parseLink(text); !IsLink(text) || err != nil || l.String() != want {
				t.Errorf("%q: got %v, %v", text, l, err)
			}
		}
	}
}
