package scenarios_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// This file states how the output of zkCli 3.9 differs from that of zkCli 3.8, which the shell follows.

// setUsage39 is what zkCli 3.9 prints for set without operands. It has the option -b, and describes each option.
var setUsage39 = []string{
	"set path data [-s] [-v version] [-b]",
	"-b         Supply data in base64 format",
	"-s         Print znode stats additionally",
	"-v <arg>   Set with an expected version",
}

const setUsage38 = "set [-s] [-v version] path data"

// asZkCli38 converts what zkCli 3.9 prints with a 3.8.0 server. It ends each event with a zxid, which is always -1.
func asZkCli38(zkCli39 transcript) (zkCli38 transcript) {
	text := strings.Join(zkCli39.lines, "\n")
	zkCli38.lines = strings.Split(strings.ReplaceAll(text, strings.Join(setUsage39, "\n"), setUsage38), "\n")
	for _, event := range zkCli39.events {
		zkCli38.events = append(zkCli38.events, strings.TrimSuffix(event, " zxid: -1"))
	}
	return zkCli38
}

// transactionZxid matches the zxid of an event, unless it is -1.
var transactionZxid = regexp.MustCompile(`zxid: \d+$`)

// compareTranscripts compares what zkCli 3.9 prints with two servers. Their zxids differ, as in a Stat.
func compareTranscripts(t *testing.T, got, want transcript) {
	t.Helper()
	for i := range min(len(got.lines), len(want.lines)) {
		if got.lines[i] != want.lines[i] {
			t.Fatalf("after %q\n got: %q\nwant: %q", want.lines[max(0, i-20):i], got.lines[i], want.lines[i])
		}
	}
	if len(got.lines) != len(want.lines) {
		t.Errorf("got %d lines, want %d", len(got.lines), len(want.lines))
	}
	compareEvents(t, maskZxids(got.events), maskZxids(want.events))
}

func maskZxids(events []string) []string {
	masked := slices.Clone(events)
	for i, event := range masked {
		masked[i] = transactionZxid.ReplaceAllString(event, "zxid: N")
	}
	return masked
}
