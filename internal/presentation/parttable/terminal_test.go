package parttable

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/partjudge"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
)

var plain = &look.Look{Signs: look.Unicode}

func column(heading string, outcome partjudge.PartOutcome, reason partjudge.Reason) Column {
	return Column{Heading: heading, Parts: []scenarios.PartResult{
		{Title: "A holder crashes", Outcome: "survived", Balance: 120, Reason: partjudge.Reason{Kind: partjudge.HolderCrashed, Client: "c1", Other: "c2"}},
		{Title: "A partitioned holder writes late", Outcome: string(outcome), Balance: 280, Reason: reason},
	}}
}

var overwritten = partjudge.Reason{Kind: partjudge.Overwritten, Client: "c1", Other: "c2", Amount: 20}

func TestTableFitsItsWidth(t *testing.T) {
	lost := column("Simulator", partjudge.DepositLost, overwritten)
	for w := 45; w < 100; w++ {
		lines := TerminalLines(NewTable(lost, lost), plain, w, AllReasons)
		text := strings.Join(strings.Fields(strings.Join(lines, " ")), " ")
		isTooWide := slices.ContainsFunc(lines, func(line string) bool { return look.Width(line) > w })
		hasReasons := strings.Count(text, overwritten.String()) == 1 && strings.Contains(text, "c1 crashed while")
		if isTooWide || !hasReasons || strings.Count(text, "✗ deposit lost") != 2 || strings.Contains(text, "280") {
			t.Errorf("at %d cells:\n%s", w, strings.Join(lines, "\n"))
		}
	}
}

func TestRunsThatDifferEachHaveTheirReason(t *testing.T) {
	table := NewTable(column("Simulator", partjudge.DepositLost, overwritten),
		column("3 real servers", partjudge.NotTested, partjudge.Reason{Kind: partjudge.NoLateWrite, Client: "c1"}))
	text := strings.Join(TerminalLines(table, plain, 100, ProblemReasons), "\n")
	for _, want := range []string{"? not tested", "Simulator: c1 wrote without", "3 real servers: c1 sent no late write"} {
		if !strings.Contains(text, want) || strings.Contains(text, "c1 crashed while") {
			t.Errorf("want %q, and no evidence for a tick:\n%s", want, text)
		}
	}
}

func TestHeadingWiderThanEveryOutcomeIsWhole(t *testing.T) {
	defer i18n.Use("zh")()
	real := column(RealHeading(3), partjudge.DepositLost, overwritten)
	if heading := TerminalLines(NewTable(real), plain, 76, NoReasons)[0]; !strings.Contains(heading, real.Heading) {
		t.Errorf("got %q", heading)
	}
}
