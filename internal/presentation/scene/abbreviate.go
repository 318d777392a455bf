package scene

import (
	"strings"

	"lockstep/zk"
)

// abbreviated lists the messages that have a short form, whose key ends in ".short".
var abbreviated = []string{"partitioned", "disconnected", "client.session",
	"entry.persistent", "entry.ephemeral", "entry.container", "entry.uncommitted"}

// Abbreviate replaces the long status words in a label with their short forms.
func Abbreviate(label string) string {
	for _, key := range abbreviated {
		label = strings.ReplaceAll(label, msg.T(key), msg.T(key+".short"))
	}
	return label
}

// Number returns the sequence number of a znode, as in "#7", for places where its name does not fit. It returns "" if
// the entry is not a sequential znode.
func (e *Entry) Number() string {
	if !isSequential(e.Path) {
		return ""
	}
	digits := zk.SequenceNumber(e.Path)
	last := len(digits) - 1
	return "#" + strings.TrimLeft(digits[:last], "0") + digits[last:]
}

// GoneLabel returns the shortest label of a znode that has been deleted.
func GoneLabel() string { return msg.T("entry.gone") }
