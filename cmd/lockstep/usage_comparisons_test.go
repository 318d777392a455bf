package main

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func TestCompareLeadsToTheComparisonMeant(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	if err := os.WriteFile("mine.star", []byte("def acquire(my):\n    pass\n\ndef release(my):\n    pass\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for want, guesses := range map[string][]string{
		"play failover": {
			"zookeeper redis", "redis zookeeper", "Redis ZooKeeper", "redis", "REDIS", "failover", "redis vs zookeeper",
			"redis zookeeper database", "sql redis", "数据库 redis", "zookeper reddis", "etcd redis", "zookeeper redis --tui",
			"redlock zookeeper", "redisson curator",
		},
		"compare crash-ephemeral crash-persistent": {
			"ephemeral persistent", "Persistent EPHEMERAL", "ephemeral vs persistent", "临时节点 和 持久节点", "crash",
			"crash-persistent", "crash-ephemral crash-persistent",
		},
		"compare herd queue":     {"queue", "hred quue", "Herd Queue", "herd and queue", "fair unfair"},
		"compare queue children": {"quue children", "queue vs children"},
		"compare mine.star herd": {"mine.star thundering", "mine herd"},
		"":                       {"nosuch nothing", "missing.yaml queue", "watchdogs.trace fifo", "--matrix fifo"},
	} {
		for _, guess := range guesses {
			t.Run(guess, func(t *testing.T) {
				output, status := combinedOutput(t, strings.Fields("compare "+guess)...)
				if status != exitInvalidInput {
					t.Errorf("exit status %d, want %d", status, exitInvalidInput)
				}
				got := ""
				if m := attemptLine.FindStringSubmatch(output); m != nil {
					got, _, _ = strings.Cut(m[1], "#")
				}
				if strings.TrimSpace(got) != want {
					t.Errorf("the first command is not %q:\n%s", want, output)
				}
			})
		}
	}
}

func TestLessonAloneLeadsToItsComparison(t *testing.T) {
	var found []string
	for _, lesson := range scenarios.Names() {
		want, ok := lessonComparison(lesson)
		if !ok {
			continue
		}
		found = append(found, lesson)
		checkPrintedCommand(t, want.args)
		if got := comparisonsMeant([]string{lesson}); len(got) == 0 || got[0].args != want.args {
			t.Errorf("compare %s suggests %v, want %s", lesson, got, want.args)
		}
	}
	for _, lesson := range []string{"herd", "queue", "crash-ephemeral", "crash-persistent", "failover"} {
		if !slices.Contains(found, lesson) {
			t.Errorf("%s has no comparison", lesson)
		}
	}
}

func TestNoSuggestionNamesAMissingFile(t *testing.T) {
	for _, word := range []string{"zookeeper", "fifo", "hred"} {
		for _, a := range comparisonsMeant([]string{word, "missing.yaml"}) {
			checkPrintedCommand(t, a.args)
		}
	}
}
