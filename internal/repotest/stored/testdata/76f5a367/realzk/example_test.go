package realzk_test

import (
	"context"
	"fmt"
	"log"

	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
)

// This example plays one plan on the fake server and on a real ensemble. It needs ZooKeeper.
func Example() {
	ctx := context.Background()
	servers, err := ensemble.Start(ctx, ensemble.Config{Servers: 3})
	if err != nil {
		log.Fatal(err)
	}
	defer servers.Stop()

	fake, real, err := playOnBoth(ctx, "queue", servers.Addrs())
	if err != nil {
		log.Print(err)
		return
	}
	fmt.Println("fake:", fake.Acquired, fake.Requests["total"], "requests")
	fmt.Println("real:", real.Acquired, real.Requests["total"], "requests")
}

// playOnBoth runs a lesson in the simulator, and then on the ZooKeeper servers at the given addresses.
func playOnBoth(ctx context.Context, name string, addrs []string) (fake, real *scenarios.Result, err error) {
	lesson, err := scenarios.Lesson(name)
	if err != nil {
		return nil, nil, err
	}
	plan, err := lesson.Bind(nil)
	if err != nil {
		return nil, nil, err
	}
	const seed = 0 // the lesson's own
	setup := plan.Setup(seed, true)

	simulation, err := scenarios.Simulate(setup)
	if err != nil {
		return nil, nil, err
	}
	defer simulation.Close()
	if fake, err = scenarios.Run(ctx, plan, simulation, seed); err != nil {
		return nil, nil, err
	}

	world, err := realzk.New(ctx, realzk.Config{
		Servers:   addrs,
		Processes: setup.Processes,
		Program:   func(p *realzk.Process) { setup.Program(p) },
		Locks:     setup.Locks,
		Tree:      setup.Tree,
		Timeout:   setup.Timeout,
		Resource:  setup.Resource,
		Keep:      setup.Keep,
	})
	if err != nil {
		return nil, nil, err
	}
	defer world.Close()
	real, err = scenarios.Run(ctx, plan, world, seed)
	return fake, real, err
}
