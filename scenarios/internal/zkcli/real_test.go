package zkcli_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/real/backend"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
	"lockstep/scenarios"
)

func TestOnExistingEnsemble(t *testing.T) {
	addrs := ensembletest.Start(t, ensemble.Config{}).Addrs()
	// Target.Open is not used, because it would run this test binary again as its cleanup process.
	shell, err := scenarios.NewRealShell(t.Context(), func(ctx context.Context, _ *scenarios.Plan, s scenarios.Setup) (scenarios.Backend, error) {
		return realzk.New(ctx, backend.ZooKeeperConfig(s, addrs))
	})
	if err != nil {
		t.Fatal(err)
	}
	defer shell.Close()
	for _, c := range []struct{ command, want string }{
		{"create -s / x", "Created /0000000000"}, // inside the temporary znode
		{"deleteall /", "Failed to delete"},
		{"addauth digest lena:plum42", "credentials"},
		{"create -e /a x auth:lena:plum42:cdrwa", "Created /a"},
		{"c2: get /a", "Insufficient permission : /a"},
		{"getEphemerals", "[/a]"},
		{"connect example.invalid:2181", "takes no address"},
		{"undo", "only in the simulator"},
		{"connect", "state:SyncConnected"},
		{"ls /", "[0000000000]"},
	} {
		entry, err := shell.Execute(t.Context(), c.command)
		if got := fmt.Sprint(entry.Lines); err != nil || !strings.Contains(got, c.want) {
			t.Fatalf("%s printed %q, %v; want %q", c.command, got, err, c.want)
		}
	}
	rec, err := shell.Recording(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if err := rec.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	if rec, err = scenarios.OpenTrace(&file); err != nil {
		t.Fatal(err)
	}
	saved := fmt.Sprint(rec.Moves)
	for n, cursor := 0, rec.Trace.Cursor(); n < rec.Trace.Len(); n++ {
		e := cursor.At(n)
		saved += e.Text + e.Msg.Text
	}
	if strings.Contains(saved, "plum42") || !strings.Contains(saved, "lena:***") {
		t.Errorf("the saved session does not hide the password: %s", saved)
	}
}
