package program

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/program/judge"
)

// The keys of these messages are computed, so a missing one would show only when some program breaks that rule.
func TestJudgeHasMessages(t *testing.T) {
	const file = "internal/i18n/messages/en/program.txt"
	for typeName, prefix := range map[string]string{"Property": "violation.", "Symptom": "symptom.", "Cause": "because."} {
		for _, value := range judgeConstants(t, typeName) {
			messages := msg
			if typeName == "Property" {
				messages = propertyMessages(judge.Property(value))
			}
			if !messages.Has(prefix + value) {
				t.Errorf("the judge.%s %q has no message; add %s to %s", typeName, value, prefix+value, file)
			}
		}
	}
}

func TestFixes(t *testing.T) {
	const sequential, plain = "/lock/a-0000000001", "/lock"
	left := func(path string) []judge.Reason { return []judge.Reason{{Cause: judge.LeftBehind, Path: path}} }
	own := func(path string) []judge.Reason { return []judge.Reason{{Cause: judge.OwnZnode, Path: path}} }
	for _, c := range []struct {
		symptom  judge.Symptom
		triggers judge.Triggers
		reasons  []judge.Reason
		want     string // part of the fix, or "" if there must be none
	}{
		{judge.Orphan, judge.AfterLostCreate, own(sequential), "unique prefix"},
		{judge.Orphan, judge.AfterLostCreate, own(plain), "ephemeral owner"},
		{judge.Orphan, judge.AfterLossInRelease, left(sequential), "repeat the delete"},
		{judge.Orphan, judge.AfterLossInRelease, left(plain), ""}, // a repeated delete could hit the next holder
		{judge.Orphan, judge.AfterLossInAcquire | judge.AfterTimeout, left(sequential), "fails or gives up"},
		{judge.Orphan, judge.AfterTimeout, left(sequential), "Before acquire gives up"},
		{judge.Orphan, judge.AfterTimeout, append(left(sequential), judge.Reason{Cause: judge.EmptyRelease}), ""},
		{judge.Orphan, judge.AfterExpiry, left(sequential), ""},
		{judge.Orphan, 0, left(sequential), ""},
		{judge.Persistent, judge.AfterCrash, left(plain), "ephemeral"},
		{judge.Misordered, 0, nil, "sequence number"},
		{judge.NoRecheck, judge.AfterCrash, nil, "list the children again"},
		{judge.MissedWatch, 0, nil, "finds no znode"},
		{judge.ExpiredWaiter, judge.AfterExpiry, nil, "own znode is among them"},
		{judge.StaleState, judge.AfterLossInRelease, nil, "as soon as release begins"},
		{judge.DroppedSession, judge.AfterLossInRelease, nil, "Keep the session"},
		{judge.DeletedParent, 0, nil, "parent"},
		{judge.SelfWait, 0, own(sequential), "just before it"},
		{judge.SelfWait, 0, own(plain), ""},
		{judge.Theft, judge.AfterLossInRelease, []judge.Reason{{Cause: judge.DeletedAgain}}, "name of its own"},
		{judge.Theft, 0, []judge.Reason{{Cause: judge.DeletedHolders}}, ""},
		{judge.Theft, judge.AfterPartition, []judge.Reason{{Cause: judge.ReleasedLate}}, "after an expiry"},
		{judge.Orphan, judge.AfterOutage, left(sequential), "Repeat the delete until the server answers"},
		{judge.Orphan, judge.AfterOutage | judge.AfterTimeout, left(plain), "still owns the znode"},
		{judge.Orphan, judge.AfterOutage, own(sequential), "Put a unique prefix"},
		{judge.Orphan, 0, []judge.Reason{{Cause: judge.CreatedInOpen}}, "Create the znode in acquire"},
		{judge.TwoHolders, 0, nil, ""},
	} {
		f := &ConfirmedViolation{violation: &judge.Violation{Symptom: c.symptom, Triggers: c.triggers, Reasons: c.reasons}}
		got := f.Fix()
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s with %v: got the fix %q, want %q", f.Title(), c.reasons, got, c.want)
		}
		if reported := f.report("", 0).Fix; reported != got {
			t.Errorf("%s: the JSON report has the fix %q, want %q", f.Title(), reported, got)
		}
	}
}

func TestReasonsForGoTestsNameNoFlag(t *testing.T) {
	for _, cause := range judgeConstants(t, "Cause") {
		got := explainReason(english.For("gotest"), judge.Reason{Cause: judge.Cause(cause)})
		if strings.Contains(got, "--") || strings.Contains(got, "adapter") {
			t.Errorf("add because.%s@gotest in the place of %q", cause, got)
		}
	}
}

func TestTermsReplaceOnlyLockstepsWords(t *testing.T) {
	terms := Terms{Acquire: "Lock", Release: "Unlock", Thread: "goroutine"}
	for message, want := range map[string]string{
		"release failed on c1: “cannot release”":      "Unlock failed on c1: “cannot release”",
		"an acquire with a timeout":                   "a call of Lock with a timeout",
		"An earlier release had failed":               "An earlier call of Unlock had failed",
		"a client cannot acquire the lock":            "a client cannot acquire the lock",
		"c1 left /acquire/a behind in another thread": "c1 left /acquire/a behind in another goroutine",
	} {
		if got := terms.apply(message, "", "cannot release", "/acquire/a"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// judgeConstants returns the values of the constants that package judge declares with a string type.
func judgeConstants(t *testing.T, typeName string) (values []string) {
	files, _ := filepath.Glob("judge/*.go")
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			spec, ok := node.(*ast.ValueSpec)
			if !ok {
				continue
			}
			if id, ok := spec.Type.(*ast.Ident); !ok || id.Name != typeName {
				continue
			}
			for _, value := range spec.Values {
				if literal, ok := value.(*ast.BasicLit); ok {
					values = append(values, strings.Trim(literal.Value, `"`))
				}
			}
		}
	}
	if len(values) == 0 {
		t.Fatalf("found no constants of type judge.%s", typeName)
	}
	return values
}
