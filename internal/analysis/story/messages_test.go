package story

import (
	"maps"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

func TestSayPanicsOnMissingMessageInTests(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("no panic")
		}
	}()
	Narrator{}.Say("no.such.key", "who", "c1")
}

func TestTranscriptUsesNarratorsMessages(t *testing.T) {
	tr := trace.New(true)
	c1, zk := tr.AddNode("c1", trace.Process), tr.AddNode("zk", trace.Server)
	send := tr.Add(&trace.Event{At: 1e9, Kind: trace.Send, Node: c1, Peer: zk, Cause: -1, Msg: trace.Msg{Class: trace.Ping}})
	recv := tr.Add(&trace.Event{At: 1_001e6, Kind: trace.Recv, Node: zk, Peer: c1, Cause: send, Msg: trace.Msg{Class: trace.Ping}})
	tr.Add(&trace.Event{At: 8e9, Kind: trace.Expired, Node: zk, Peer: c1, Cause: recv})
	german := maps.Clone(english)
	maps.Copy(german, i18n.Messages{
		"expired":          "beendet die Sitzung von {who}: nichts gehört seit {since}, das sind {silence}",
		"duration.seconds": "{n} Sekunden",
	})
	want := "    8.000  zk       beendet die Sitzung von c1: nichts gehört seit 1.001, das sind 6.999 Sekunden\n"
	if got := transcriptOf(tr, Narrator{Messages: german}); got != want {
		t.Errorf("got  %swant %s", got, want)
	}
}

// transcriptOf returns a line for each event that the narrator does not omit.
func transcriptOf(t *trace.Trace, narrator Narrator) string {
	var b strings.Builder
	c, width := t.Cursor(), NodeColumnWidth(t)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if line, isShown := narrator.Line(c, e); isShown {
			b.WriteString(line.Format(width) + "\n")
		}
	}
	return b.String()
}
