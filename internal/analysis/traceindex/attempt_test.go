package traceindex_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"lockstep/internal/analysis/traceindex"
	"lockstep/scenarios"
	"lockstep/trace"
)

// queue is the body of an acquire that waits behind the predecessor of my.place.
const queue = `
    while True:
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)
def release(my):
    delete(my.place)
`

const join = `
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)`

// run lets c2 wait for c1, and then both release the lock.
func run(t *testing.T, acquire string) *trace.Trace {
	const scenario = "title: T\nchapter: C\ngoal: G\nprocesses: 2\nworld: {servers: 3}\nlock: mine.star\nscripts: {mine.star: %s}\n" +
		"script: [start: c1, until: c1 holds, start: c2, until: c2 waits, release: c1, until: c2 holds, release: c2]"
	s, err := scenarios.Parse("test.yaml", fmt.Appendf(nil, scenario, strconv.Quote("def acquire(my):"+acquire)))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), p, 0, nil, nil)
	if err != nil || !rec.Result.OK() {
		t.Fatalf("%v: %+v", err, rec)
	}
	return rec.Trace
}

func TestOwnZnode(t *testing.T) {
	for _, test := range []struct {
		name, acquire string
		want          []string // of both attempts
	}{
		{"a queue", join + queue, []string{"/lock/lock-0000000000", "/lock/lock-0000000001"}},
		{"a presence znode first", "\n    create('/client-' + my.name, EPHEMERAL)" + join + queue,
			[]string{"/lock/lock-0000000000", "/lock/lock-0000000001"}},
		{"a similar marker first", "\n    create('seen-', EPHEMERAL_SEQUENTIAL)" + join + queue,
			[]string{"/lock/lock-0000000001", "/lock/lock-0000000003"}},
		{"a similar marker afterwards", join + "\n    create('seen-', EPHEMERAL_SEQUENTIAL)" + queue,
			[]string{"/lock/lock-0000000000", "/lock/lock-0000000002"}},
		{"a marker with the same stem first", "\n    create('lock_seen-', EPHEMERAL_SEQUENTIAL)" + join + queue,
			[]string{"/lock/lock-0000000001", "/lock/lock-0000000003"}},
		{"one znode, after a sequential presence znode", `
    create("client-", EPHEMERAL_SEQUENTIAL)
    while not create("owner", EPHEMERAL):
        pause(100)
def release(my):
    delete("owner")`, []string{"/lock/owner", "/lock/owner"}},
		{"one znode outside the lock's path", `
    while not create("/mutex", EPHEMERAL):
        pause(100)
def release(my):
    delete("/mutex")`, []string{"/mutex", "/mutex"}},
		{"the holder in a znode's data", `
    create("/client-" + my.name, EPHEMERAL)
    while True:
        owner, stat = get(my.lock, stat = True)
        if not owner:
            set(my.lock, my.name, version = stat.version)
            return
        exists("/client-" + owner)
        pause(100)
def release(my):
    set(my.lock, "", version = -1)`, nil},
	} {
		t.Run(test.name, func(t *testing.T) {
			var got []string
			for _, a := range traceindex.Of(run(t, test.acquire)).Attempts {
				for _, z := range a.Own {
					got = append(got, z.Path)
					if !z.ExistsAfter(a.End) || !z.ExistsAfter(a.ReleaseStart) || z.ExistsAfter(a.ReleaseEnd) {
						t.Errorf("%+v does not last from the acquisition to the release of %+v", z, a)
					}
				}
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
