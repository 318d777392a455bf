package realzk_test

import (
	"context"
	"errors"
	"fmt"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/realzk"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// This example shows the parts beneath package lock/locktest. A program that uses only a zk.Client runs in a sim.World or in a
// realzk.World. With ZooKeeper installed, this test compares the two:
//
//	go test ./realzk -run TestServersPlayTheExample -v
func Example_client() {
	fmt.Println(joinOnFake(context.Background()))
	// Output: /n-0000000000 <nil>
}

// join creates a sequential znode, and returns its path.
func join(client zk.Client) (string, error) {
	defer client.Close()
	return client.Create("/n-", nil, zk.EphemeralSequential)
}

// joinOnFake runs join against a fake server, in virtual time.
func joinOnFake(ctx context.Context) (path string, err error) {
	w := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	defer w.Close()
	server := w.Add("zk", trace.Server, fakezk.NewServer(zkcore.Options{}))
	w.Start(server)
	program := func(p *fakezk.Process) { path, err = join(p.ZK()) }
	w.Start(w.Add("c1", trace.Process, fakezk.NewProcess(program, []trace.Node{server}, 10*time.Second)))
	runErr := w.RunFor(ctx, time.Second)
	return path, errors.Join(err, runErr)
}

// joinOnServers runs join against the ZooKeeper servers at the given addresses, under a temporary znode.
func joinOnServers(ctx context.Context, addrs []string) (path string, err error) {
	program := func(p *realzk.Process) { path, err = join(p.ZK()) }
	w, runErr := realzk.New(ctx, realzk.Config{Servers: addrs, Processes: []string{"c1"}, Program: program, Timeout: 10 * time.Second})
	if runErr != nil {
		return "", runErr
	}
	if runErr = w.Start("c1"); runErr == nil {
		_, runErr = w.RunUntil(ctx, nil) // until the client has finished
	}
	closeErr := w.Close()
	return path, errors.Join(err, runErr, closeErr)
}
