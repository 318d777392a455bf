package realzk_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/lock"
	"lockstep/realzk"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// This example has a queue lock in plain Go. Three clients queue, the holder crashes, and the next one gets the lock once the
// holder's session has expired. The lock uses only zk.Client and lock.Env, so the same code runs on the fake server and on a real
// ensemble. With ZooKeeper installed, this test compares the two:
//
//	go test ./realzk -run TestServersPlayTheExample -v
func Example_lockInGo() {
	lines, err := runOnFake(context.Background(), workUnderLock)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(strings.Join(lines, "\n"))
	// Output:
	// c1 holds n-0000000000
	// c2 watches n-0000000000
	// c3 watches n-0000000001
	// c1 crashes
	// c2 holds n-0000000001
	// requests: 12, notifications: 1, expired sessions: 1
}

// acquireInQueue joins the queue under parent, and returns the client's znode once that is first. It does not recover from
// a lost connection.
func acquireInQueue(env lock.Env, client zk.Client, parent string, report func(string)) (string, error) {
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
		// In either case, list the queue again: the predecessor may have crashed without ever holding the lock.
		if exists {
			report(env.Name() + " watches " + queue[place-1])
			env.Wait(watch)
		}
	}
}

// A clientProgram is what each client runs, on either backend. Its Env provides time and waiting.
type clientProgram func(env lock.Env, client zk.Client, report func(line string)) error

// run runs the program. If that fails, the world stops, and its RunFor returns the error.
func (program clientProgram) run(env lock.Env, client zk.Client, out *transcript) {
	if err := program(env, client, out.report); err != nil {
		env.Halt(err)
	}
}

// workUnderLock holds the lock for a long job, and then releases it.
func workUnderLock(env lock.Env, client zk.Client, report func(string)) error {
	own, err := acquireInQueue(env, client, "/lock", report)
	if err != nil {
		return err
	}
	report(env.Name() + " holds " + zk.Base(own))
	env.Wait(env.After(time.Hour)) // not time.Sleep, which would stop the simulator
	return client.Delete(own, zk.AnyVersion)
}

var exampleClients = []string{"c1", "c2", "c3"}

const exampleTimeout = 10 * time.Second // of each session

// A world is either backend: a *sim.World or a *realzk.World.
type world interface {
	RunFor(context.Context, time.Duration) error
	Inject(fault.Fault) error
	Trace() *trace.Trace
}

// crashHolder queues the clients one by one, crashes the first, and waits for the lock to pass on. A client's report shows
// that it has settled, so that the next action can follow.
func crashHolder(ctx context.Context, w world, start func(client string) error, out *transcript) ([]string, error) {
	for _, client := range exampleClients {
		if err := out.awaitReport(ctx, w, func() error { return start(client) }); err != nil {
			return nil, err
		}
	}
	out.report("c1 crashes")
	crash := func() error { return w.Inject(fault.Fault{Kind: fault.Crash, Node: "c1"}) }
	if err := out.awaitReport(ctx, w, crash); err != nil {
		return nil, err
	}
	counts := w.Trace().Head().Counts
	out.report(fmt.Sprintf("requests: %d, notifications: %d, expired sessions: %d", counts.Total(), counts.Notices, counts.Expired))
	return out.snapshot(), nil
}

// runOnFake runs the clients against a fake server, in virtual time.
func runOnFake(ctx context.Context, program clientProgram) ([]string, error) {
	out := new(transcript)
	w := sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	defer w.Close()
	server := w.Add("zk", trace.Server, fakezk.NewServer(zkcore.Options{}))
	w.Start(server)
	start := func(client string) error {
		run := func(p *fakezk.Process) { program.run(p, p.ZK(), out) }
		w.Start(w.Add(client, trace.Process, fakezk.NewProcess(run, []trace.Node{server}, exampleTimeout)))
		return nil
	}
	return crashHolder(ctx, w, start, out)
}

// runOnEnsemble runs the clients against the ZooKeeper servers at the given addresses.
func runOnEnsemble(ctx context.Context, program clientProgram, addrs []string) (lines []string, err error) {
	out := new(transcript)
	w, err := realzk.New(ctx, realzk.Config{
		Servers:   addrs,
		Processes: exampleClients,
		Timeout:   exampleTimeout,
		Program:   func(p *realzk.Process) { program.run(p, p.ZK(), out) },
	})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, w.Close()) }()
	return crashHolder(ctx, w, w.Start, out)
}

// A transcript collects the lines that clients report. On real servers, they run concurrently.
type transcript struct {
	mu    sync.Mutex
	lines []string
}

func (t *transcript) report(line string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lines = append(t.lines, line)
}

func (t *transcript) snapshot() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.lines)
}

// awaitReport performs an action, and runs the world until a client reports a line. It gives up well after a session would have
// expired, because a lock that deadlocks or panics never reports one.
func (t *transcript) awaitReport(ctx context.Context, w world, action func() error) error {
	const interval, patience = 100 * time.Millisecond, 4 * exampleTimeout
	before := t.snapshot()
	if err := action(); err != nil {
		return err
	}
	for range patience / interval {
		if err := w.RunFor(ctx, interval); err != nil {
			return err
		}
		if len(t.snapshot()) > len(before) {
			return nil
		}
	}
	return fmt.Errorf("no client has made progress for %v, after %q", patience, before)
}
