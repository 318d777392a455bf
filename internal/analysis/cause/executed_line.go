package cause

// An ExecutedLine is a line that a client has run, in a failure whose cause is not known. It does not say that the line is at fault.
type ExecutedLine struct {
	Client string   `json:"client"`
	Did    Activity `json:"did"`
	Znode  string   `json:"znode,omitempty"` // for LeftZnode
	Other  string   `json:"other,omitempty"` // for Deleted, Overwrote and Shortened, the holder
	Source
}

// An Activity says what a client did in a line. Its values appear in JSON, and must not change.
type Activity string

// The activities that a report shows.
const (
	LastRequest Activity = "last-request"
	LastWait    Activity = "last-wait"
	LeftZnode   Activity = "left-znode" // it created a znode that is left behind
	Deleted     Activity = "deleted"    // it deleted what a holder had written to take the lock
	Overwrote   Activity = "overwrote"  // it overwrote that
	Shortened   Activity = "shortened"  // it made that expire earlier
)

// EvidentRows returns the part of a report for a finding that is its own cause, with the lines at which it shows.
func EvidentRows(finding string, lines []ExecutedLine) []Row {
	rows := []Row{{Label: messages.T("label.cause"), Text: finding}}
	for _, line := range lines {
		rows = append(rows, Row{Text: line.Quote(), IsVerbatim: true})
	}
	return rows
}

// UnknownRows returns the part of a report that stands in for a diagnosis.
func UnknownRows(lines []ExecutedLine) []Row {
	if len(lines) == 0 {
		return nil
	}
	rows := []Row{{Label: messages.T("label.cause"), Text: messages.T("whereabouts.unknown")}}
	for _, w := range lines {
		activity := messages.T("whereabouts."+string(w.Did), "who", w.Client, "znode", w.Znode, "other", w.Other)
		rows = append(rows, Row{Text: activity}, Row{Text: "  " + w.Quote(), IsVerbatim: true})
	}
	return rows
}
