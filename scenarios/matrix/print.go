package matrix

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"lockstep/internal/cells"
	"lockstep/internal/i18n"
	"lockstep/internal/service"
	"lockstep/lock"
)

// What a cell can say.
func twoHold() string { return i18n.Display.T("matrix.overlap") } // and a late write was or could have been accepted
func stuck() string   { return i18n.Display.T("matrix.stuck") }   // no client ever gets the lock again
func gone() string    { return i18n.Display.T("matrix.lost") }    // the lock was free while its holder worked
func fenced() string  { return i18n.Display.T("matrix.fenced") }  // the late write of a second holder was refused

func (c *Cell) text() string {
	switch {
	case c.Fault == nothing && c.Acquired == 0:
		return stuck()
	case c.Fault == nothing:
		return fmt.Sprintf("%.1f", float64(c.Requests)/float64(c.Acquired))
	case !c.Kept() && c.Refused > 0 && c.Late == 0:
		return fenced()
	case !c.Kept():
		return twoHold()
	case len(c.Waiting) > 0:
		return stuck()
	case c.Lost > 0:
		return gone()
	}
	return span(c.UnheldMS)
}

// span writes a time in few characters.
func span(ms int64) string {
	if ms < 1000 {
		return fmt.Sprintf("%d ms", ms)
	}
	return fmt.Sprintf("%.1f s", float64(ms)/1000)
}

// legend explains the cells.
func legend() string {
	return "- " + strings.Join([]string{
		msg.T("legend.requests"),
		msg.T("legend.time"),
		msg.T("legend.overlap", "label", twoHold()),
		msg.T("legend.fenced", "label", fenced()),
		msg.T("legend.lost", "label", gone()),
		msg.T("legend.stuck", "label", stuck()),
	}, "\n- ")
}

// mostColumns is how many locks stand side by side on a terminal.
const mostColumns = 5

// Fprint writes the table for a terminal: locks on ZooKeeper, and then those on Redis.
func (t *Table) Fprint(w io.Writer) {
	var groups [][]int
	for i, name := range t.Locks {
		r, _ := lock.Find(name)
		if last := len(groups) - 1; last >= 0 && len(groups[last]) < mostColumns {
			if before, _ := lock.Find(t.Locks[groups[last][0]]); service.Of(before.On).Leases == service.Of(r.On).Leases {
				groups[last] = append(groups[last], i)
				continue
			}
		}
		groups = append(groups, []int{i})
	}
	for _, columns := range groups {
		fmt.Fprintf(w, "%-24s", "")
		for _, i := range columns {
			fmt.Fprint(w, pad(t.Locks[i], max(10, len(t.Locks[i])+1)))
		}
		fmt.Fprintln(w)
		for j := range t.Faults {
			line := pad(i18n.Text(t.Faults[j].Title), 24)
			for _, i := range columns {
				line += pad(t.Cells[i][j].text(), max(10, len(t.Locks[i])+1))
			}
			fmt.Fprintln(w, strings.TrimRight(line, " "))
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintf(w, "%s\n\n%s\n", legend(), msg.T("play", "lock", t.Locks[len(t.Locks)-1], "fault", t.Faults[1].Name))
}

func pad(s string, width int) string {
	return cells.Pad(s+" ", width)
}

// Markdown writes the table with a row for each lock and a column for each fault.
func (t *Table) Markdown(w io.Writer) {
	fmt.Fprintf(w, "| %s |", i18n.Display.T("matrix.lock"))
	for i := range t.Faults {
		fmt.Fprintf(w, " %s |", i18n.Text(t.Faults[i].Title))
	}
	fmt.Fprintf(w, "\n| --- |%s\n", strings.Repeat(" --- |", len(t.Faults)))
	for i, name := range t.Locks {
		fmt.Fprintf(w, "| `%s` |", name)
		for j := range t.Faults {
			text := t.Cells[i][j].text()
			if slices.Contains([]string{twoHold(), stuck(), gone()}, text) {
				text = "**" + text + "**"
			}
			fmt.Fprintf(w, " %s |", text)
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintf(w, "\n## %s\n\n%s\n\n## %s\n\n", msg.T("heading.legend"), legend(), msg.T("heading.faults"))
	for i := range t.Faults {
		fmt.Fprintf(w, "- **%s**: %s\n", i18n.Text(t.Faults[i].Title), i18n.Text(t.Faults[i].About))
	}
	fmt.Fprintf(w, "\n## %s\n\n", msg.T("heading.locks"))
	for _, name := range t.Locks {
		r, _ := lock.Find(name)
		fmt.Fprintf(w, "- %s\n", i18n.Sentence(i18n.Display.T("matrix.recipe", "name", name, "service", r.On, "title", i18n.Text(r.Title))))
	}
}
