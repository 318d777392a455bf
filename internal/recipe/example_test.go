package recipe_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// Two simulated clients take turns with a built-in recipe, without a scenario.
func Example() {
	const parent = "/lock"
	lockRecipe, _ := recipe.Find("queue")
	client := func(p *fakezk.Process) {
		// The recipe expects the parent of its znodes to exist.
		if _, err := p.ZK().Create(parent, nil, zk.Persistent); err != nil && !errors.Is(err, zk.ErrNodeExists) {
			log.Fatal(err)
		}
		l := lockRecipe.New(p, locktarget.Target{Name: parent, ZK: p.ZK()})

		// The phases tell the trace who holds the lock. Without them, MaxHolders would stay 0.
		hold := trace.Hold{Lock: parent}
		p.Phase(trace.Acquiring, hold, "")
		if err := l.Acquire(); err != nil {
			log.Fatal(err)
		}
		p.Phase(trace.Holding, hold, l.Reason())
		p.Wait(p.After(time.Second))
		p.Phase(trace.Releasing, hold, "")
		if err := l.Release(); err != nil {
			log.Fatal(err)
		}
		p.Phase(trace.Done, trace.Hold{}, "")
	}

	t := trace.New(true)
	t.Permits = map[string]int{parent: 1} // the lock has one permit
	w := sim.New(t, sim.Options{Latency: time.Millisecond})
	defer w.Close()
	server := w.Add("zk", trace.Server, fakezk.NewServer(zkcore.Options{}))
	w.Start(server)
	for _, name := range []string{"c1", "c2"} {
		const sessionTimeout = 6 * time.Second
		w.Start(w.Add(name, trace.Process, fakezk.NewProcess(client, []trace.Node{server}, sessionTimeout)))
	}
	if err := w.RunFor(context.Background(), 3*time.Second); err != nil {
		log.Fatal(err)
	}

	summary, counts := t.Summary(), t.Head().Counts
	fmt.Println("acquired:", t.Names(summary.Acquired))
	fmt.Println("most holders:", summary.MaxHolders)
	fmt.Println("requests:", counts.Total())
	fmt.Println("notifications:", counts.Notices)
	// Output:
	// acquired: [c1 c2]
	// most holders: 1
	// requests: 10
	// notifications: 1
}
