package scene_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
)

// playShell returns the scene after each of the commands, which are separated by semicolons.
func playShell(t *testing.T, commands string) (trees []*scene.Scene) {
	session, err := scenarios.NewShell(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer session.Close()
	for line := range strings.SplitSeq(commands, "; ") {
		entry, err := session.Execute(t.Context(), line)
		if err != nil {
			t.Fatal(err)
		}
		trees = append(trees, scene.Latest(session.Trace(), entry.From, session.Trace().End()))
	}
	return trees
}

// describeRow lists the title, the entries with their places and edges, and the clients.
func describeRow(s *scene.Scene) string {
	parts := []string{"in " + s.Directory}
	for i, e := range s.Entries {
		place := fmt.Sprint("slot ", e.Slot)
		if !e.Shared {
			place = "above " + s.Clients[e.Slot].Name
		}
		words := []string{e.Name, e.Label, e.Data, place}
		for _, edge := range s.Edges {
			if edge.Entry == i {
				words = append(words, s.Clients[edge.Client].Name, string(edge.Kind))
			}
		}
		parts = append(parts, strings.Join(words, " "))
	}
	for _, c := range s.Clients {
		parts = append(parts, c.Name+" "+c.Label)
	}
	return strings.Join(strings.Fields(strings.Join(parts, " | ")), " ")
}

func TestFlatten(t *testing.T) {
	const queue = "create /q; c2: create -e -s /q/n-; create -e -s /q/n-"
	for _, test := range []struct {
		name, expected, typed, want string
		omitted                     int
	}{
		{"expected clients come first", "c7: ls /; c12: ls /; c3: ls /", "c12: create -e /a; c2: create /b",
			"in | /a ephemeral slot 0 c12 owns | /b persistent slot 1 | c1 | c3 | c7 | c12 | c2", 0},
		{"empty queue", queue, "create /q", "in /q | c1 | c2", 0},
		{"deleted directory", queue, "create /q; delete /q", "in | /q deleted slot 0 | c1 | c2", 0},
		{"queue in order", queue, queue, "in /q | n-0 ephemeral above c1 c2 owns | n-1 ephemeral above c2 c1 owns | c1 | c2", 0},
		{"deleted place", queue, "create /q; c2: create -e -s /q/n-; c2: close", "in /q | n-0 deleted above c2 | c1 | c2", 0},
		{"another queue", queue, "create /q; create /r; create -s /r/n-", "in /q | /r/n-0000000000 persistent above c1 | c1 | c2", 0},
		{"watched parent", queue, "create /q; c2: ls -w /q; c2: stat -w /q", "in /q | /q persistent slot 0 c2 watches | c1 | c2 child watch", 0},
		{"watched root", "ls /", "ls -w /", "in | / slot 0 c1 watches | c1 child watch", 0},
		{"parent with data", "ls /", "create /a x; create /a/b; create /a/b/c", `in | /a persistent "x" slot 0 | /a/b/c persistent slot 1 | c1`, 0},
		{"watch below a leaf", "ls /", "create /a; stat -w /a/b/c", "in | /a persistent slot 0 | /a/b/c absent slot 1 c1 watches | c1", 0},
		{"reserved slot", "create /z; create /a", "create /a", "in | /a persistent slot 1 | c1", 0},
		{"expired session", "ls /", "create -e /a; c2: stat -w /a; expire c1", "in | /a deleted slot 0 c2 notifies | c1 | c2", 0},
		{"closed session", "ls /", "create -e /a; close; c2: ls /", "in | c1 | c2", 0},
		{"too many", "ls /", "create /a; create /b; create /b/c; create -e /x; create /y; stat -w /y; create /z",
			"in | /x ephemeral slot 0 c1 owns | /y persistent slot 1 c1 watches | /z persistent slot 2 | c1", 3},
	} {
		t.Run(test.name, func(t *testing.T) {
			trees := playShell(t, test.typed)
			row, omitted := scene.NewFlatLayout(playShell(t, test.expected)).Flatten(trees[len(trees)-1], 3)
			if got := describeRow(row); got != test.want || omitted != test.omitted {
				t.Errorf("got  %s and %d more\nwant %s and %d more", got, omitted, test.want, test.omitted)
			}
		})
	}
}
