package stuck_test

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/zookeeper/stuck"
	"lockstep/zk"
)

// selfWaits lists states with their headlines. In those, A and B stand for the addresses of the clients.
var selfWaits = []struct {
	name  string
	setup func(dir string, a, b *client)
	want  string
}{
	{"retried-create", func(dir string, a, b *client) {
		join := queueOf("lock-")
		join(b, dir, join(a, dir, join(a, dir, "")))
	}, ": held or abandoned by A, whose session is queued behind its own znode, 2 waiting"},
	{"new-guid", func(dir string, a, b *client) {
		join := queueOf("UUID-lock-")
		join(a, dir, join(a, dir, ""))
	}, ": held or abandoned by A, whose session is queued behind its own znode, 1 waiting"},
	{"waiter-between", func(dir string, a, b *client) {
		join := queueOf("lock-")
		join(a, dir, join(b, dir, join(a, dir, "")))
	}, ": held or abandoned by A, whose session is queued behind its own znode, 2 waiting"},
	{"polling", func(dir string, a, b *client) {
		pollingQueue(a, dir, "")
		pollingQueue(a, dir, "")
	}, ": held or abandoned by A, whose session is queued behind its own znode, 1 unknown"},
	{"behind-another-holder", func(dir string, a, b *client) {
		join := queueOf("lock-")
		join(a, dir, join(a, dir, join(b, dir, "")))
	}, ": held by B, 2 waiting; the session of A is queued behind its own znode"},
	{"upgrade", func(dir string, a, b *client) {
		queueOf("read-")(b, dir, "")
		queueOf("write-")(a, dir, queueOf("read-")(a, dir, ""))
	}, ": 2 holders, 1 waiting; the session of A is queued behind its own znode"},
	{"single-znode", func(dir string, a, b *client) {
		path := singleZnode(a, dir+"/lock", "")
		a.watch(path)
		b.watch(path)
	}, "/lock: held by A, 1 watching; the owner is watching its own znode"},
	{"ordinary-queue", func(dir string, a, b *client) {
		join := queueOf("lock-")
		join(b, dir, join(a, dir, ""))
	}, ": held by A, 1 waiting"},
	{"two-reads", func(dir string, a, b *client) {
		queueOf("read-")(a, dir, "")
		queueOf("write-")(b, dir, queueOf("read-")(a, dir, ""))
	}, ": held by A, 1 waiting"},
}

func testSelfWaitHeadlines(t *testing.T, addr string) {
	for _, test := range selfWaits {
		t.Run(test.name, func(t *testing.T) {
			dir := "/self/" + test.name
			a, b := connect(t, addr), connect(t, addr)
			test.setup(dir, a, b)
			r, err := stuck.Inspect(t.Context(), []string{addr}, dir, stuck.Options{})
			if err != nil {
				t.Fatal(err)
			}
			text := r.Text(time.Now(), func(_ bool, text string) string { return text })
			headline, _, _ := strings.Cut(text, "\n")
			want := dir + strings.NewReplacer("A", a.nc.LocalAddr().String(), "B", b.nc.LocalAddr().String()).Replace(test.want)
			if headline != want || r.HasProblems() {
				t.Errorf("want no problem and the headline %q; got\n%s", want, text)
			}
		})
	}
}

func TestSelfWaitHeadlines(t *testing.T) { testSelfWaitHeadlines(t, startServer(t)) }

func TestRowOfAGuessedHolderSaysSo(t *testing.T) {
	addr := startServer(t)
	a, b := connect(t, addr), connect(t, addr)
	a.mkdirs("", "members", "retried", "plain")
	a.create("/members/billing", zk.Ephemeral)
	a.enqueue("/retried/lock-", a.enqueue("/retried/lock-", ""))
	b.enqueue("/plain/lock-", a.enqueue("/plain/lock-", ""))
	for path, role := range map[string]string{"/members/billing": "possible holder", "/retried": "possible holder", "/plain": "holder"} {
		if _, text := inspect(t, addr, path, stuck.Options{}); !strings.Contains(text, "\n  "+role+" ") {
			t.Errorf("want the role %q in\n%s", role, text)
		}
	}
}
