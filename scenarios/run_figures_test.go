package scenarios

import (
	"slices"
	"strings"
	"testing"
)

// The figures include the balance and the lost amount only if a run uses the account.
func TestAccountFigures(t *testing.T) {
	_, late := mustSimulate(t, lessonPlan(t, "gc-pause", nil), 1)
	_, fenced := mustSimulate(t, lessonPlan(t, "gc-pause", map[string]string{"fenced": "true"}), 1)
	_, queue := mustSimulate(t, lessonPlan(t, "queue", nil), 1)
	var got []string
	for _, f := range Figures(late, fenced) {
		if strings.Contains(f.Label, "account") {
			got = append(got, f.Label+" "+strings.Join(f.Values, " "))
		}
	}
	if want := []string{"account balance 150 120", "lost from the account 20 0"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	for _, f := range Figures(queue, queue) {
		if strings.Contains(f.Label, "account") {
			t.Errorf("got %+v for a run without an account", f)
		}
	}
}

func TestFiguresThatDoNotApply(t *testing.T) {
	account := &Result{Backend: simBackendName, Account: AccountResult{Holds: 150, Due: 170, Lost: 20}}
	crash := &Result{Backend: simBackendName, ServerCrashes: []ServerCrash{{Server: "zk2"}}}
	valuesOf := func(label string, runs ...*Result) string {
		for _, f := range Figures(runs...) {
			if f.Label == label {
				return strings.Join(f.Values, ", ")
			}
		}
		return "omitted"
	}
	const downtime = "server fault to next reply"
	got := []string{valuesOf("account balance", account, crash), valuesOf(downtime, account, crash), valuesOf(downtime, account, account)}
	if want := []string{"150, -", "-, 0.00 s", "omitted"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
