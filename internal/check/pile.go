package check

import "lockstep/internal/i18n"

// A pile is the part of the server's state that has grown most during a run.
type pile struct {
	subject     string // name of the znodes, keys or rows, with N for each number
	addsRecords bool   // the records have become more, and not only longer
	height      int    // number of times that the server's state has grown

	addsTasks bool   // a client's background tasks have grown instead of the server's state
	source    string // position of the call that last added to the pile, or "" if it is unknown
}

// describe returns a phrase that names what grows, and the line that adds to it.
func (p pile) describe(text i18n.Messages) string {
	if p.source == "" {
		return p.name(text)
	}
	return text.T("value.at", "value", p.name(text), "at", p.source)
}

func (p pile) name(text i18n.Messages) string {
	switch {
	case p.addsTasks:
		return text.T("value.tasks")
	case p.addsRecords:
		return text.T("value.records", "name", p.subject)
	}
	return text.T("value.contents", "name", p.subject)
}
