package main

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
)

// This file types in the lines that a fix shows, as a reader would who knows nothing but the report.

// An instruction is a sentence of a fix, with the code that follows it.
type instruction struct {
	text string
	code []string
}

func parseFix(fix string) (all []instruction) {
	for line := range strings.SplitSeq(fix, "\n") {
		code, isCode := strings.CutPrefix(line, cause.CodeIndent)
		switch last := len(all) - 1; {
		case isCode:
			all[last].code = append(all[last].code, code)
		case last >= 0 && all[last].code == nil: // the sentence is wrapped
			all[last].text += " " + line
		default:
			all = append(all, instruction{text: line})
		}
	}
	return all
}

func showsLines(fix string) bool { return strings.Contains(fix, "\n"+cause.CodeIndent) }

// A draft is the lines of a recipe that is being edited.
type draft []string

func indentOf(line string) string { return line[:len(line)-len(strings.TrimLeft(line, " "))] }

// replace replaces the lines from start up to end by some code, with the given indentation.
func (d draft) replace(start, end int, indent string, code []string) draft {
	var lines []string
	for _, line := range code {
		lines = append(lines, indent+line)
	}
	return slices.Replace(d, start, end, lines...)
}

// endOf returns the index after the statement that starts at a line, including its block.
func (d draft) endOf(start int) int {
	end := start + 1
	for i := end; i < len(d); i++ {
		if strings.TrimSpace(d[i]) == "" {
			continue
		}
		if len(indentOf(d[i])) <= len(indentOf(d[start])) {
			break
		}
		end = i + 1
	}
	return end
}

func (d draft) find(function string) int {
	return slices.IndexFunc(d, func(line string) bool { return strings.HasPrefix(line, "def "+function+"(") })
}

// define adds a function, in place of any that has its name.
func (d draft) define(function string, code []string) draft {
	if start := d.find(function); start >= 0 {
		return d.replace(start, d.endOf(start), "", code)
	}
	return slices.Concat(d, code, []string{""})
}

// beforeReturns inserts code before each return of acquire, and at its end if it can get there.
func (d draft) beforeReturns(code []string) draft {
	start := d.find("acquire")
	end := d.endOf(start)
	last := end - 1
	for len(indentOf(d[last])) != 4 {
		last--
	}
	if !regexp.MustCompile(`^ +(return|while True|fail\()`).MatchString(d[last]) {
		d = d.replace(end, end, "    ", code)
	}
	for i := end - 1; i > start; i-- {
		if strings.HasPrefix(strings.TrimSpace(d[i]), "return") {
			d = d.replace(i, i, indentOf(d[i]), code)
		}
	}
	return d
}

var (
	namedLine  = regexp.MustCompile(`line (\d+)`)
	namedSort  = regexp.MustCompile(`sort the names with (.*):$`)
	sortByName = regexp.MustCompile(`sorted\((children\(\)|names)\)`)
	createCall = regexp.MustCompile(`(attempt\(create, |create\()[^()]*\)`)
)

// follow carries out an instruction. faulty is the index of the line that the report quotes.
func (d draft) follow(t *testing.T, in instruction, faulty int) draft {
	t.Helper()
	at := faulty
	if match := namedLine.FindStringSubmatch(in.text); match != nil {
		number, _ := strconv.Atoi(match[1])
		at = number - 1
	}
	if match := namedSort.FindStringSubmatch(in.text); match != nil {
		for i, line := range d {
			d[i] = sortByName.ReplaceAllLiteralString(line, match[1])
		}
	}
	says := func(words string) bool { return strings.HasPrefix(in.text, words) }
	switch {
	case says("Replace line"):
		return d.replace(at, at+1, indentOf(d[at]), in.code)
	case says("Replace this statement"):
		return d.replace(at, d.endOf(at), indentOf(d[at]), in.code)
	case says("Call sync() just before this read"):
		return d.replace(at, at, indentOf(d[at]), in.code)
	case says("Just before acquire returns"):
		return d.beforeReturns(in.code)
	case says("Remove this line, and store the czxid just before acquire returns"):
		return d.replace(at, at+1, "", nil).beforeReturns(in.code)
	case says("Add give_up"), says("Use this give_up"):
		return d.define("give_up", in.code)
	case says("Make this the body of give_up(my)"):
		return d.define("give_up", draft{"def give_up(my):"}.replace(1, 1, "    ", in.code))
	case says("Add this function, and replace the create"):
		d[at] = createCall.ReplaceAllLiteralString(d[at], "try_create(my)")
		return d.define("try_create", in.code)
	}
	t.Fatalf("cannot follow %q", in.text)
	return nil
}

// typeIn returns a recipe with a fix applied. line is the number of the line that the report quotes.
func typeIn(t *testing.T, recipe, fix string, line int) string {
	t.Helper()
	d := draft(strings.Split(recipe, "\n"))
	for _, in := range parseFix(fix) {
		d = d.follow(t, in, line-1)
	}
	return strings.Join(d, "\n")
}

var (
	printedFix = regexp.MustCompile(`(?m)(?:^ {8}\S+\.star:(\d+) .*\n)?^Fix: {4}(.*(?:\n {8}.*)*)`)
	causeRows  = regexp.MustCompile(`(?m)^Cause: .*\n(?:(?: {8}|Fix: |Lesson: ).*\n)*`)
)

// typeInFirstFix applies the first fix of a printed report.
func typeInFirstFix(t *testing.T, recipe, report string) string {
	t.Helper()
	match := printedFix.FindStringSubmatch(report)
	if match == nil {
		t.Fatalf("there is no fix in\n%s", report)
	}
	line, _ := strconv.Atoi(match[1])
	return typeIn(t, recipe, strings.ReplaceAll(match[2], "\n        ", "\n"), line)
}

func bundledPlan(t *testing.T, lock string) *scenarios.Plan {
	t.Helper()
	scenario, err := scenarios.ForLock(lock)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenario.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func bundledSource(t *testing.T, lock string) string {
	t.Helper()
	return bundledPlan(t, lock).Recipe.Sources[0].Text
}

// TestPrintedFixesHardenAQueue follows the reports of the default check until it passes.
func TestPrintedFixesHardenAQueue(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	sortsByName := applyEdits(t, readFixFile(t).Locks["guarded"],
		[]string{` + unique() + "-"`, "", `by_number(children(), "lock-")`, "sorted(children())"})
	for name, lock := range map[string]string{
		"queue":         bundledSource(t, "queue"),
		"queue-short":   bundledSource(t, "queue-short"),
		"by-name":       sortsByName,
		"no-sync":       readCauseSample(t, "no-sync.star"),
		"unfenced":      readCauseSample(t, "unfenced.star"),
		"mark-in-front": readCauseSample(t, "mark-in-front.star"),
	} {
		for _, flags := range smallAndDefault(t, "--clients 2 --runs 1") {
			t.Run(name+" "+flags, func(t *testing.T) {
				t.Parallel()
				followFixes(t, lock, flags)
			})
		}
	}
}

// followFixes types in the first fix of each report, until the lock passes a check with the given flags.
func followFixes(t *testing.T, lock, flags string) {
	const maxFixes = 6
	for range maxFixes + 1 {
		args := append([]string{new(fixCase).save(t, lock)}, strings.Fields(flags)...)
		report := string(runCheck(t, args...))
		if strings.Contains(report, "\nPASS:") {
			return
		}
		lock = typeInFirstFix(t, lock, report)
	}
	t.Errorf("the lock does not pass after %d fixes:\n%s", maxFixes, lock)
}

// TestFixUsesTheRecipesNames also requires that the lines repair each way of spelling the create.
func TestFixUsesTheRecipesNames(t *testing.T) {
	t.Parallel()
	const create = `my.place = create("lock-", EPHEMERAL_SEQUENTIAL)`
	for _, test := range []struct {
		name  string
		edits []string
		want  string
	}{
		{"constant", []string{"in_order = True", `PREFIX = "lock-"`, `create("lock-"`, "create(PREFIX"}, "by_number(children(), PREFIX)"},
		{"data", []string{"_SEQUENTIAL)", "_SEQUENTIAL, value = my.name)"}, "create(my.mark, EPHEMERAL_SEQUENTIAL, value = my.name)"},
		{"retry", []string{`create("lock-"`, `retry(create, "lock-"`}, "my.place = create(my.mark, EPHEMERAL_SEQUENTIAL)"},
		{"mark without a search", []string{`create("lock-"`, `create("lock-" + unique()`}, `my.mark = "lock-" + unique() + "-"`},
		{"field in use", []string{create, "my.mark = 1\n    " + create}, `my.prefix = "lock-" + unique() + "-"`},
		{"earlier request", []string{create, "sync()\n    " + create}, "if not my.mark:"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			c := fixCase{Flags: "--lost-reply 1 --clients 2"}
			lock := applyEdits(t, bundledSource(t, "queue"), test.edits)
			got, _ := c.judge(t, lock)
			if got == nil || !strings.Contains(got.Fix, test.want) {
				t.Fatalf("got %+v, want a fix with %q", got, test.want)
			}
			fixed := typeIn(t, lock, got.Fix, got.Line)
			if got, passes := c.judge(t, fixed); !passes {
				t.Errorf("the fixed lock has the cause %+v:\n%s", got, fixed)
			}
		})
	}
}

func TestFixWithoutKnownNamesIsInWords(t *testing.T) {
	t.Parallel()
	c := fixCase{Flags: "--lost-reply 1 --clients 2"}
	got, _ := c.judge(t, readFixFile(t).Locks["nested"])
	if got == nil || showsLines(got.Fix) {
		t.Fatalf("got %+v, want a fix without lines", got)
	}
	wantWords(t, got.Fix, "unique()", "by_number()", "retry(sync)")
}

func TestCauseIsSaidOnceAndBriefly(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		args, once string
		maxLines   int
	}{
		{"queue --lost-reply 1", "unique()", 12},
		{"herd --lost-reply 1", "def try_create", 10},
		{"herd --lost-request 1", "attempt(delete", 10},
		{"queue --expiry 1 --writes", "znode.czxid", 10},
		{causesDir + "/no-sync.star --lost-reply 1", "Call sync()", 10},
		{causesDir + "/mark-in-front.star --crash 1", "by_number dropped c1's own name", 10},
		{"redisson-late --crash 1", "only a timer wakes", 2},
	} {
		report := string(runCheck(t, strings.Fields(test.args)...))
		if strings.Count(report, test.once) != 1 || strings.Contains(report, "Not known") {
			t.Errorf("%s: want %q once, and a known cause, in\n%s", test.args, test.once, report)
		}
		wantShort(t, causeRows.FindString(report), test.maxLines)
	}
}

func wantShort(t *testing.T, text string, maxLines int) {
	t.Helper()
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	isWide := func(line string) bool { return cells.Width(line) > verdictWidth }
	if text == "" || len(lines) > maxLines || slices.ContainsFunc(lines, isWide) {
		t.Errorf("want 1 to %d lines of at most %d columns, got\n%s", maxLines, verdictWidth, text)
	}
}

func TestFencingFixCanBeTypedIn(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	locks := readFixFile(t).Locks
	for name, lock := range map[string]string{
		"unfenced":   readCauseSample(t, "unfenced.star"),
		"herd":       bundledSource(t, "herd"),
		"read-write": locks["read-write"],
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := fixCase{Flags: "--expiry 1 --writes --clients 2"}
			report := string(runCheck(t, c.save(t, lock), "--expiry", "1", "--clients", "2"))
			fixed := typeInFirstFix(t, lock, report)
			if got, passes := c.judge(t, fixed); !passes {
				t.Errorf("the fixed lock has the cause %+v:\n%s", got, fixed)
			}
		})
	}
}

// TestFencingAdviceNamesTheNumber also checks the recipe that the advice names, and the lock on which its lesson opens.
func TestFencingAdviceNamesTheNumber(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ lock, number, example string }{
		{"queue", "czxid", ""},
		{"redis", "INCR", "redis-fenced-atomic"},
		{"table-lease", "version", "table-fenced"},
	} {
		plan := bundledPlan(t, test.lock)
		var fix bytes.Buffer
		printFencingFix(&fix, plan)
		wantWords(t, fix.String(), test.number, test.example)
		wantShort(t, fix.String(), 6)

		_, command := fencingAdvice(plan, "")
		_, args, _ := strings.Cut(command, " play ")
		lesson := checkJSON[check.Report](t, strings.Fields(args+" --crash 0 --runs 1")...)
		if r := bundledPlan(t, lesson.Lock).Recipe; !r.Mentions(".fence") || r.On != plan.Recipe.On {
			t.Errorf("%q opens the lock %s, want one with a token on %s", command, lesson.Lock, plan.Recipe.On)
		}
		if test.example == "" {
			continue
		}
		got := checkJSON[check.Report](t, test.example, "--expiry", "1", "--writes", "--clients", "2", "--runs", "5")
		if got.Verdict != string(check.Pass) {
			t.Errorf("%s: got %s: %s %s", test.example, got.Verdict, got.Found, got.Reasons)
		}
	}
}
