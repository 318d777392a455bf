package pane

import (
	"strconv"

	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/look"
)

// Account shows the bank account that the lock protects: its balance, each client's reads and writes, and any lost
// updates.
type Account struct{}

// NewAccount returns an Account pane.
func NewAccount() *Account { return &Account{} }

// Name implements [Pane].
func (*Account) Name() string { return paneText.T("account.name") }

// Help implements [Pane].
func (*Account) Help() string { return paneText.T("account.help", "lost", look.Unicode.Fault) }

// View draws the balance and a row for each client that has accessed the account. Rows that do not fit are replaced by
// a count.
func (*Account) View(m *Moment, w, h int) []string {
	a := view.AccountAt(m.Trace(), m.N())
	if a == nil {
		return m.Look.FitAll([]string{m.Look.Paint(look.Faint, m.label("account.none"))}, w, h)
	}
	lines := []string{m.accountLine(a.Lost() > 0, "", m.balanceText(a), w)}
	if h < 2 {
		return m.Look.FitAll(lines, w, h)
	}
	visible := selectRows(len(a.Shares), h-1, func(i int) bool { return a.Shares[i].Lost > 0 })
	var names []string
	for _, i := range visible {
		names = append(names, m.nodeName(a.Shares[i].Node))
	}
	name := maxWidth(max(3, w/4), names...)
	var shares []string
	for k, i := range visible {
		s := &a.Shares[i]
		shares = append(shares, m.accountLine(s.Lost > 0, m.Look.Fit(names[k], name)+"  ", m.shareText(s), w))
	}
	lines = append(lines, m.countGaps(shares, visible, len(a.Shares), w)...)
	return m.Look.FitAll(lines, w, h)
}

// Lines implements [TextPane]. It returns the balance, followed by the clients that have accessed the account.
func (*Account) Lines(m *Moment) []Line {
	a := view.AccountAt(m.Trace(), m.N())
	if a == nil {
		return []Line{{{look.Faint, m.label("account.none")}}}
	}
	return append([]Line{{m.accountPart(a.Lost() > 0, m.balanceText(a))}}, formatRows(m, a.Shares, func(s *view.AccountUsage) Line {
		return Line{{look.Normal, m.nodeName(s.Node)}, m.accountPart(s.Lost > 0, m.shareText(s))}
	})...)
}

// accountPart returns text as a Part, marked as a fault if lost is true.
func (m *Moment) accountPart(lost bool, text textForms) Part {
	if lost {
		return Part{look.Bad, m.Look.Signs.Fault + " " + text.preferred[0]}
	}
	return Part{look.Normal, text.preferred[0]}
}

// balanceText describes the balance, along with the expected balance if an update was lost.
func (m *Moment) balanceText(a *view.Account) textForms {
	balance := strconv.FormatInt(a.Holds, 10)
	if a.Lost() > 0 {
		return parseForms(m.label("account.lacks", "sum", balance, "due", strconv.FormatInt(a.Due, 10)))
	}
	return parseForms(m.label("account.holds", "sum", balance))
}

// accountLine renders prefix and text in w cells, marked as a fault if lost is true.
func (m *Moment) accountLine(lost bool, prefix string, text textForms, w int) string {
	sign, role := " ", look.Normal
	if lost {
		sign, role = m.Look.Signs.Fault, look.Bad
	}
	prefix = sign + " " + prefix
	return m.Look.Paint(role, prefix+text.fit(w-look.Width(prefix)))
}

// shareText describes what a client read and wrote, and how much of its deposit was lost.
func (m *Moment) shareText(s *view.AccountUsage) textForms {
	key := "account.read"
	switch {
	case s.Refused:
		key = "account.refused"
	case s.Wrote != 0:
		key = "account.wrote"
	}
	text := parseForms(m.label(key, "read", strconv.FormatInt(s.Read, 10), "wrote", strconv.FormatInt(s.Wrote, 10)))
	if s.Lost == 0 {
		return text
	}
	lost := m.label("account.lost", "lost", strconv.FormatInt(s.Lost, 10))
	return text.transform(func(form string) string { return form + "; " + lost }).withFallback(lost)
}
