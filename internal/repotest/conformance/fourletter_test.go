package conformance

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/serverversion"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Package zkserver answers four-letter commands like a real server, apart from instance-specific values.
func TestFourLetterCommands(t *testing.T) {
	l := newLauncher(t, fastJVMOptions)
	l.startRun().Close() // start the real server
	fake := startZKServer(t, l.version)
	if got := serverversion.ZooKeeper(t, fake.addr); got != l.version {
		t.Errorf("the fake reports version %v, want %v", got, l.version)
	}
	if run, err := fake.newRun(); err != nil || run.Close() != nil {
		t.Fatal(err)
	}
	var answers [2]map[string]string
	for i, server := range []*target{l.real, fake} {
		s, err := server.newServer()
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range []zk.Request{
			create("/mine", zk.Ephemeral),
			&wire.ExistsRequest{Path: rootPath + "/mine", Watch: true},
			&wire.ExistsRequest{Path: rootPath + "/none", Watch: true},
			&wire.GetChildrenRequest{Path: rootPath, Watch: true},
			&wire.AddWatchRequest{Path: rootPath + "/none", Mode: zk.WatchPersistent},
			&wire.AddWatchRequest{Path: rootPath + "/mine", Mode: zk.WatchPersistentRecursive},
		} {
			if _, err := s.exchange(s.observer, wire.AppendRequest(nil, 1, r)); err != nil {
				t.Fatal(err)
			}
		}
		answers[i] = map[string]string{}
		for _, cmd := range []string{"ruok", "isro", "srvr", "stat", "wchs", "wchp", "wchc", "dump"} {
			text, err := fourletter.Query(t.Context(), server.addr, cmd)
			if err != nil {
				t.Fatal(err)
			}
			answers[i][cmd] = normalizeText(strings.ReplaceAll(text, string(s.rootName), rootPath))
		}
		if err := s.close(); err != nil {
			t.Error(err)
		}
	}
	for cmd, want := range answers[0] {
		if got := answers[1][cmd]; got != want {
			t.Errorf("%s: real server:\n%s\nfake:\n%s", cmd, want, got)
		}
	}
}

var (
	instanceSpecificRE = regexp.MustCompile(`version: .*|(Received|Sent|Outstanding|Zxid|avg/max|recved|sent)(: |=)-?[0-9a-fx./]*|0x[0-9a-f]{9,}|127\.0\.0\.1:\d+|Sets \(\d+\)`)
	deadlineRE         = regexp.MustCompile(`\d expire at .*\n`)
)

// normalizeText removes instance-specific values from a reply: addresses, ids, counters, times and hash set order.
func normalizeText(answer string) string {
	lines := strings.Split(instanceSpecificRE.ReplaceAllString(deadlineRE.ReplaceAllString(answer, ""), "…"), "\n")
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}
