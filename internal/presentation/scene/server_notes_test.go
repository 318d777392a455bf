package scene_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestCrashedServerKeepsItsOldCopy(t *testing.T) {
	rec := recordYAML(t, `
lock: queue
world: {servers: 3}
processes: 2
script: [start: c2, until: c2 holds, wait: 1s, crash: zk1, start: c1, until: c1 waits, wait: 1s]
`)
	got := changesOf(rec, func(s *scene.Scene) string {
		return s.Servers[0].Note + "; " + s.Servers[1].Note + "; " + s.Servers[2].Note
	})
	if want := "had lock-0; has lock-0,1; has lock-0,1"; !slices.Contains(got, want) {
		t.Errorf("%q lacks %q", got, want)
	}
}

func TestRealServersShowOnlyWhatTheyListed(t *testing.T) {
	data, err := os.ReadFile("overview/testdata/real-zookeeper.trace")
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.OpenTrace(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	listings := 0
	for _, s := range stepScenes(rec) {
		for _, server := range s.Servers {
			switch isListing := strings.HasPrefix(server.Note, "listed "); {
			case server.Note == "", server.Down && isListing:
			case isListing && slices.Contains(s.StoredOn, server.Name):
				listings++
			case !server.Down || server.Note != "copy not observed":
				t.Errorf("%s has the note %q", server.Name, server.Note)
			}
		}
	}
	if listings == 0 {
		t.Error("no server shows its listing")
	}
}

func TestWrongClocks(t *testing.T) {
	for _, test := range []struct {
		drift, faults string
		want          []string // the server's clock and the client's
	}{
		{"0", "wait: 1s", []string{"/"}},
		{"25", "wait: 1s", []string{"clock 25% fast/"}},
		{"-50", "wait: 1s", []string{"clock 50% slow/"}},
		{"0", "jump clock: {node: c1, by: -5s}", []string{"/", "/clock -5s"}},
		{"0", "jump clock: {node: redis, by: 2s}, jump clock: {node: redis, by: -2s}", []string{"/", "clock +2s/", "/"}},
	} {
		rec := recordYAML(t, "lock: redis\nprocesses: 1\nworld: {drift: "+test.drift+"}\nscript: [start: c1, until: c1 holds, "+test.faults+"]")
		got := changesOf(rec, func(s *scene.Scene) string { return s.Servers[0].Clock + "/" + s.Clients[0].Note })
		if !slices.Equal(got, test.want) {
			t.Errorf("drift %s, %s: got %q, want %q", test.drift, test.faults, got, test.want)
		}
	}
}

func TestNameOrderIsNotedOnlyWhereItDiffers(t *testing.T) {
	for lesson, want := range map[string][]string{"sorted-by-name": {"by name: c1-1 < c2-0"}, "downgrade": nil, "predecessor-died": nil} {
		got := changesOf(uitest.Record(t, lesson), func(s *scene.Scene) string {
			for _, c := range s.Clients {
				if strings.HasPrefix(c.Note, "by name") {
					return c.Note
				}
			}
			return ""
		})
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", lesson, got, want)
		}
	}
}
