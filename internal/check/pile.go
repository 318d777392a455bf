package check

import "lockstep/internal/i18n"

// A pile is the part of the server's state that has grown most during a run.
type pile struct {
	subject     string // name of the znodes, keys or rows, with N for each number
	addsRecords bool   // the records have become more, and not only longer
	height      int    // number of times that the server's state has grown
}

// describe returns a phrase that names what grows.
func (p pile) describe(text i18n.Messages) string {
	if p.addsRecords {
		return text.T("value.records", "name", p.subject)
	}
	return text.T("value.contents", "name", p.subject)
}
