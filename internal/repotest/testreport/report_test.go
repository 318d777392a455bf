package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// events returns the JSON for lines of the form "ACTION PACKAGE TEST OUTPUT", in which "-" stands for no test.
func events(lines ...string) string {
	var b strings.Builder
	for _, line := range lines {
		f := append(strings.SplitN(line, " ", 4), "")
		fmt.Fprintf(&b, `{"Action":%q,"Package":%q,"Test":%q,"Output":%q,"Key":%[4]q}`+"\n", f[0], f[1], strings.Trim(f[2], "-"), f[3])
	}
	return b.String()
}

func parse(t *testing.T, name, text string) *run {
	t.Helper()
	r := &run{name: name}
	if err := readEvents(strings.NewReader(text), func(e event) { r.add(e) }); err != nil {
		t.Fatal(err)
	}
	return r
}

func summaryOf(runs ...*run) string {
	var b strings.Builder
	summarize(&b, runs)
	return b.String()
}

func TestIncomplete(t *testing.T) {
	r := parse(t, "quick", events(
		"pass a TestWhole", "skip a TestSlow", "skip a TestPart/slow", "pass a TestPart", "pass a -",
		"attr b TestReduced reduced", "pass b TestReduced", "attr b TestOther other", "pass b TestOther", "pass b -",
		"pass c TestDone", "pass c -",
		"pass d TestNamed", "pass d -",
	))
	packages, pattern := r.incomplete([]string{"d"})
	if want := "^(TestNamed|TestPart|TestReduced|TestSlow)$"; pattern != want || !slices.Equal(packages, []string{"a", "b", "d"}) {
		t.Errorf("got %s in %v, want %s in a, b and d", pattern, packages, want)
	}
}

func TestSummaryNamesEachFailure(t *testing.T) {
	stacks := strings.Repeat("stack\n", 2*excerptLines)
	for name, c := range map[string]struct{ text, want, unwanted string }{
		"subtest": {
			events("output a TestA/b got 1\n", "fail a TestA/b", "output a TestA --- FAIL\n", "fail a TestA", "fail a -"),
			"FAILED: a TestA/b (full)\n    got 1\n", "TestA (full)",
		},
		"long output": {
			events("output a TestA first\n"+stacks+"last\n", "fail a TestA", "fail a -"),
			"    stack\n    last\n", "first",
		},
		"timeout": {
			events("pause a TestWaiting", "run a TestHangs", "output a TestHangs panic: test timed out\n"+stacks+"last\n", "fail a -"),
			"UNFINISHED: a TestHangs (full)\n    panic: test timed out\n", "TestWaiting",
		},
		"interrupted": {
			events("pass a TestDone", "run a TestHangs") + `{"Action":"out`,
			"UNFINISHED: a TestHangs (full)\n", "TestDone",
		},
		"TestMain": {
			events("pass a TestDone", "output a - a server is left\n", "fail a -"),
			"FAILED: a (full)\n    a server is left\n", "TestDone",
		},
		"build": {
			`{"Action":"build-output","ImportPath":"b","Output":"b.go:1: undefined: x\n"}` + "\n" +
				`{"Action":"fail","Package":"a","FailedBuild":"b"}`,
			"FAILED: a (full)\n    b.go:1: undefined: x\n", "UNFINISHED",
		},
	} {
		if got := summaryOf(parse(t, "full", c.text)); !strings.Contains(got, c.want) || strings.Contains(got, c.unwanted) {
			t.Errorf("%s: want %q and not %q in:\n%s", name, c.want, c.unwanted, got)
		}
	}
}

func TestSummaryCountsEachTestOnce(t *testing.T) {
	quick := parse(t, "quick", events("skip a TestSlow", "skip a TestLong", "fail a TestFlaky", "pass a TestQuick/b", "pass a TestQuick", "fail a -"))
	full := parse(t, "full", events("pass a TestSlow", "skip a TestLong", "pass a TestFlaky", "pass a -"))
	if got, want := summaryOf(quick, full), "\n2 passed, 1 failed, 1 skipped\n"; !strings.HasSuffix(got, want) {
		t.Errorf("want %q at the end of:\n%s", want, got)
	}
}

func TestSummaryListsTheSlowestPackages(t *testing.T) {
	var text strings.Builder
	for n := range slowestPackages + 1 {
		fmt.Fprintf(&text, `{"Action":"pass","Package":"p%d","Elapsed":%[1]d}`+"\n", n)
	}
	got := summaryOf(parse(t, "full", text.String()))
	if !strings.HasPrefix(got, "Slowest packages:\n      10 s  p10 (full)\n       9 s  p9 (full)\n") || strings.Contains(got, "p0") {
		t.Errorf("want p10 down to p1 in:\n%s", got)
	}
}

func TestFollowPrintsOnlyFailedOutput(t *testing.T) {
	text := "make: building\n" + events("output a TestA noise\n", "pass a TestA", "pass a -", "skip b -",
		"output c TestC === RUN TestC\n", "output c TestC got 1\n", "fail c TestC", "output c - FAIL c\n", "fail c -")
	var got strings.Builder
	if err := follow(&got, strings.NewReader(text)); err != nil {
		t.Fatal(err)
	}
	if want := "make: building\nok  \ta\t0.000s\ngot 1\nFAIL c\n"; got.String() != want {
		t.Errorf("got %q, want %q", got.String(), want)
	}
}
