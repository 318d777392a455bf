package realzk_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"slices"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/lock"
	"lockstep/realzk"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// This example has a queue lock in plain Go. It uses only zk.Client and lock.Env, so the same code runs on the fake server
// and on a real ensemble. For the latter, call runOnEnsemble with the servers' addresses.
func Example_lockInGo() {
	report := func(line string) { fmt.Println(line) }
	if err := runOnFake(context.Background(), takeTurn(report)); err != nil {
		log.Fatal(err)
	}
	// Output:
	// c1 holds /lock/n-0000000000
	// c1 releases /lock/n-0000000000
	// c2 holds /lock/n-0000000001
	// c2 releases /lock/n-0000000001
	// c3 holds /lock/n-0000000002
	// c3 releases /lock/n-0000000002
}

// acquireInQueue joins the queue under parent, and returns the client's znode once that is first. It does not recover from
// a lost connection.
func acquireInQueue(env lock.Env, client zk.Client, parent string) (string, error) {
	if _, err := client.Create(parent, nil, zk.Persistent); err != nil && !errors.Is(err, zk.ErrNodeExists) {
		return "", err
	}
	own, err := client.Create(zk.Join(parent, "n-"), nil, zk.EphemeralSequential)
	if err != nil {
		return "", err
	}
	for {
		queue, err := client.Children(parent)
		if err != nil {
			return "", err
		}
		slices.Sort(queue) // the names differ only in their sequence numbers
		place := slices.Index(queue, zk.Base(own))
		if place < 0 {
			return "", fmt.Errorf("%s was deleted", own)
		}
		if place == 0 {
			return own, nil
		}
		_, exists, watch, err := client.ExistsW(zk.Join(parent, queue[place-1]))
		if err != nil {
			return "", err
		}
		if exists {
			env.Wait(watch)
		}
	}
}

// A clientProgram is what each client runs, on either backend.
type clientProgram func(lock.Env, zk.Client) error

// takeTurn returns a program that holds the lock once.
func takeTurn(report func(line string)) clientProgram {
	return func(env lock.Env, client zk.Client) error {
		own, err := acquireInQueue(env, client, "/lock")
		if err != nil {
			return err
		}
		report(env.Name() + " holds " + own)
		env.Wait(env.After(100 * time.Millisecond))
		report(env.Name() + " releases " + own)
		return client.Delete(own, zk.AnyVersion)
	}
}

var exampleClients = []string{"c1", "c2", "c3"}

const exampleTimeout = 30 * time.Second // of each session

// runOnFake runs the clients against a fake server, in virtual time.
func runOnFake(ctx context.Context, program clientProgram) error {
	results := make(chan error, len(exampleClients))
	world := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	defer world.Close()
	server := world.Add("zk", trace.Server, fakezk.NewServer(zkcore.Options{}))
	world.Start(server)
	for _, name := range exampleClients {
		run := func(p *fakezk.Process) { results <- program(p, p.ZK()) }
		world.Start(world.Add(name, trace.Process, fakezk.NewProcess(run, []trace.Node{server}, exampleTimeout)))
	}
	return awaitClients(ctx, world.RunFor, results)
}

// runOnEnsemble runs the clients against the ZooKeeper servers at the given addresses.
func runOnEnsemble(ctx context.Context, program clientProgram, addrs []string) (err error) {
	results := make(chan error, len(exampleClients))
	world, err := realzk.New(ctx, realzk.Config{
		Servers:   addrs,
		Processes: exampleClients,
		Timeout:   exampleTimeout,
		Program:   func(p *realzk.Process) { results <- program(p, p.ZK()) },
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, world.Close()) }()
	for _, name := range exampleClients {
		if err := world.Start(name); err != nil {
			return err
		}
	}
	return awaitClients(ctx, world.RunFor, results)
}

// awaitClients lets a world run until every client has finished, or one has failed.
func awaitClients(ctx context.Context, runFor func(context.Context, time.Duration) error, results <-chan error) error {
	for range exampleClients {
		for len(results) == 0 {
			if err := runFor(ctx, 100*time.Millisecond); err != nil {
				return err
			}
		}
		if err := <-results; err != nil {
			return err
		}
	}
	return nil
}
