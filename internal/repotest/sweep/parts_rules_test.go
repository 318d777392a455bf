package sweep

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// This file checks the table that ends the run of a script with parts.

// checkPartsTable checks the table at the end of the lines, and returns the lines before it. It takes only the titles, the
// balances and the boundaries from the parts. The tests of package parttable check the reasons.
func (a *audit) checkPartsTable(lines []string, parts []scenarios.PartResult, h *history) []string {
	if len(parts) == 0 {
		return lines
	}
	first := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, i18n.Area("parts").T("heading")+"  ") })
	if first < 0 || len(lines) <= first+len(parts) {
		a.expect(false, kind{"run", failing}, "parts", "the table is missing")
		return lines
	}
	for i, p := range parts {
		end := len(h.events)
		if i+1 < len(parts) && parts[i+1].Outcome != "not reached" {
			end = parts[i+1].Event
		}
		at := slices.IndexFunc(lines[first:], func(line string) bool { return strings.HasPrefix(line, p.Title+"  ") })
		if at < 0 {
			a.expect(false, kind{"run", failing}, "parts", "the row is missing: "+p.Title)
			continue
		}
		row := lines[first+at]
		outcome := strings.Join(strings.Fields(strings.TrimPrefix(row, p.Title))[1:], " ")
		a.expect(h.bearsOut(outcome, p, end), kind{"run", failing}, "parts", row)
	}
	return lines[:first]
}

// bearsOut reports whether the events of a part, which ends before event to, bear out its balance and the outcome in its cell.
func (h *history) bearsOut(outcome string, p scenarios.PartResult, to int) bool {
	from := p.Event
	before, after := h.accountAfter(from), h.accountAfter(to)
	if p.Balance != 0 && after.basis != nil && p.Balance != after.balance {
		return false
	}
	has := func(v verb) bool {
		return slices.ContainsFunc(h.incidents, func(i incident) bool { return i.verb == v && from <= i.event && i.event < to })
	}
	isLost := after.due-after.balance > before.due-before.balance
	isWaiting := false
	for client := range h.procs {
		isWaiting = isWaiting || h.after(to).proc(client).WantsLock()
	}
	switch outcome {
	case "survived":
		return !isLost && !has(fails) && !has(writeIsRejected)
	case "write rejected":
		return !isLost && !has(fails) && has(writeIsRejected)
	case "deposit lost":
		return isLost
	case "two holders":
		return has(overlaps)
	case "client failed":
		return has(fails)
	case "blocked":
		return isWaiting
	case "not tested", "unfinished", "not reached", "skipped": // these say nothing about the fault
		return true
	}
	return false
}

// accountAfter returns the last accepted write among the first n events, or the zero value if there is none.
func (h *history) accountAfter(n int) deposit {
	for event := n - 1; event >= 0; event-- {
		if d := h.deposits[event]; d != nil {
			return *d
		}
	}
	return deposit{}
}
