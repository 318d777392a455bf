package fakezk_test

import (
	"context"
	"fmt"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// One client watches a path, and is notified when another client creates a znode there.
func Example() {
	w := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	defer w.Close()

	server := w.Add("zk", trace.Server, fakezk.NewServer(zkcore.Options{}))
	w.Start(server)
	finished := map[string]bool{}
	startClient := func(name string, program func(*fakezk.Process)) {
		const sessionTimeout = 6 * time.Second
		finished[name] = false
		run := func(p *fakezk.Process) {
			program(p)
			finished[name] = true // not deferred, so that a panic skips it
		}
		w.Start(w.Add(name, trace.Process, fakezk.NewProcess(run, []trace.Node{server}, sessionTimeout)))
	}

	startClient("watcher", func(p *fakezk.Process) {
		_, exists, watch, err := p.ZK().ExistsW("/ready")
		if err != nil {
			fmt.Println(err)
			return
		}
		fmt.Println("exists:", exists)
		p.Wait(watch)
		fmt.Println("event:", watch.Event())
	})
	startClient("creator", func(p *fakezk.Process) {
		p.Wait(p.After(time.Second))
		fmt.Println("creating /ready")
		if _, err := p.ZK().Create("/ready", nil, zk.Ephemeral); err != nil {
			fmt.Println(err)
		}
	})

	// Heartbeats never stop, so run for a fixed amount of virtual time.
	if err := w.RunFor(context.Background(), 2*time.Second); err != nil {
		fmt.Println(err)
	}
	// RunFor reports neither a program that has panicked nor one that is still blocked. In a test, call t.Error here.
	for name, ok := range finished {
		if !ok {
			fmt.Println(name, "did not finish")
		}
	}
	// Output:
	// exists: false
	// creating /ready
	// event: Created /ready
}

// A client's write is replicated by three servers.
func ExampleNewEnsemble() {
	w := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	defer w.Close()

	servers := []trace.Node{0, 1, 2} // the IDs that the first three calls of Add return
	members, err := fakezk.NewEnsemble(servers, zkcore.Options{})
	if err != nil {
		fmt.Println(err)
		return
	}
	for i, member := range members {
		w.Add(fmt.Sprint("zk", i+1), trace.Server, member)
	}
	for _, server := range servers {
		w.Start(server)
	}

	program := func(p *fakezk.Process) { fmt.Println(p.ZK().Create("/ready", nil, zk.Persistent)) }
	w.Start(w.Add("client", trace.Process, fakezk.NewProcess(program, servers, 6*time.Second)))
	if err := w.RunFor(context.Background(), time.Second); err != nil {
		fmt.Println(err)
	}
	// Output:
	// /ready <nil>
}
