package realzk_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/waittest"
	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
)

// An example cannot depend on ZooKeeper, so this test runs the functions that need it. It is the one test of the quick
// tier that starts servers.
func TestServersPlayTheExample(t *testing.T) {
	t.Parallel()
	servers := ensembletest.Start(t, ensemble.Config{Servers: 3})
	t.Run("lesson", func(t *testing.T) { testLessonOnBoth(t, servers.Addrs()) })
	t.Run("lock in Go", func(t *testing.T) { testLockInGo(t, servers.Addrs()) })
}

func testLockInGo(t *testing.T, addrs []string) {
	lines := make(chan string, 2*len(exampleClients))
	if err := runOnEnsemble(waittest.Context(t), takeTurn(func(line string) { lines <- line }), addrs); err != nil {
		t.Fatal(err)
	}
	close(lines)
	var holders []string // real clients may join the queue in any order
	for i := range exampleClients {
		got := <-lines + ", " + <-lines
		holder, _, _ := strings.Cut(got, " ")
		holders = append(holders, holder)
		if want := fmt.Sprintf("%s holds /lock/n-%010d, %[1]s releases /lock/n-%010[2]d", holder, i); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	slices.Sort(holders)
	if !slices.Equal(holders, exampleClients) {
		t.Errorf("got the holders %v, want each client once", holders)
	}
}

func testLessonOnBoth(t *testing.T, addrs []string) {
	fake, real, err := playOnBoth(waittest.Context(t), "queue", addrs)
	if err != nil {
		t.Fatal(err)
	}
	if !fake.OK() || !real.OK() || len(real.Acquired) == 0 {
		t.Errorf("expectations: fake %v, real %v", fake.Expectations, real.Expectations)
	}
	if !slices.Equal(fake.Acquired, real.Acquired) || !maps.Equal(fake.Requests, real.Requests) {
		t.Errorf("fake: %v, %v\nreal: %v, %v", fake.Acquired, fake.Requests, real.Acquired, real.Requests)
	}
}
