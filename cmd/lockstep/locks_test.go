package main

import (
	"errors"
	"io"
	"testing"

	"github.com/go-zookeeper/zk"

	"lockstep/zktest"
)

func TestLocksDoesNotPassAnIncompleteScan(t *testing.T) {
	addr := zktest.Start(t).Addr()
	owner := connect(t, addr)
	if err := owner.AddAuth("digest", []byte("app:pw")); err != nil {
		t.Fatal(err)
	}
	if err := zk.NewLock(owner, "/private/x", zk.DigestACL(zk.PermAll, "app", "pw")).Lock(); err != nil {
		t.Fatal(err)
	}
	for auth, want := range map[string]int{"": exitServerUnavailable, "app:pw": 0} {
		t.Setenv("LOCKSTEP_ZK_AUTH", auth)
		cmd := newRootCmd(io.Discard)
		cmd.SetArgs([]string{"locks", addr})
		err := cmd.ExecuteContext(t.Context())
		if exit, ok := errors.AsType[*exitError](err); (err == nil) != (want == 0) || err != nil && (!ok || exit.code != want) {
			t.Errorf("with the credentials %q: got %v, want the exit status %d", auth, err, want)
		}
	}
}
