package scenarios_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/scenarios"
)

func TestLostWatchHint(t *testing.T) {
	for commands, want := range map[string]int{
		"addWatch -m PERSISTENT /w; get -w /w":           1,
		"addWatch -m PERSISTENT /w; ls -w /w":            1,
		"addWatch -m PERSISTENT /w; ls -R -w /":          1,
		"addWatch -m PERSISTENT /w; removewatches /w -c": 1,
		"addWatch /w; addWatch -m PERSISTENT /w":         1,
		"addWatch /w; stat -w /w":                        1,
		"addWatch /new; stat -w /new":                    1,
		"addWatch /new; get -w /new":                     0, // the request fails
		"addWatch /w; ls -w /w":                          0,
		"addWatch /w; get /w":                            0,
		"addWatch /; get -w /w":                          0,
		"addWatch /w; c2: get -w /w":                     0,
		"get -w /w; addWatch /w":                         0,
		"addWatch /w; removewatches /w; get -w /w":       0,
		"addWatch /w; connect; get -w /w":                0,
		"addWatch /w; undo; get -w /w":                   0,
	} {
		shell, err := scenarios.NewShell(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		var output string
		for command := range strings.SplitSeq("create /w; "+commands, "; ") {
			entry, err := shell.Execute(t.Context(), command)
			if err != nil {
				t.Fatalf("%s: %v", command, err)
			}
			output += fmt.Sprintln(entry.Lines)
		}
		shell.Close()
		if got := strings.Count(output, "ZooKeeper 3.9 keeps that watch"); got != want {
			t.Errorf("%s: got %d hints, want %d:\n%s", commands, got, want, output)
		}
	}
}
