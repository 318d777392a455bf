package scene_test

import (
	"bytes"
	"maps"
	"os"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
)

// In this run of "write" on real servers, zk2 answers a read with the old value after the write.
func TestRealCopiesAreKnownOnlyFromReplies(t *testing.T) {
	data, err := os.ReadFile("testdata/real-write.trace")
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.OpenTrace(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	notes, values := map[string]bool{}, map[int]string{}
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		s := layout.At(c, e.N)
		for _, server := range s.Servers {
			if server.Note != "setting unknown" {
				notes[server.Name+" "+server.Note] = true
			}
		}
		for _, entry := range s.Entries {
			values[entry.Version] = entry.Data
		}
	}
	if want := map[string]bool{`zk3 sent "new"`: true, `zk2 sent "old"`: true, `zk2 sent "new"`: true}; !maps.Equal(notes, want) {
		t.Errorf("got the notes %v, want %v", notes, want)
	}
	if want := map[int]string{0: `"old"`, 1: `"new"`}; !maps.Equal(values, want) {
		t.Errorf("got the values %v by version, want %v", values, want)
	}
}
