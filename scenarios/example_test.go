package scenarios_test

import (
	"context"
	"fmt"
	"log"

	"lockstep/scenarios"
)

// This example runs the queue lesson with three clients in the simulator.
func Example() {
	lesson, err := scenarios.Find("queue")
	if err != nil {
		log.Fatal(err)
	}
	plan, err := lesson.Bind(map[string]string{"n": "3"})
	if err != nil {
		log.Fatal(err)
	}
	result, err := scenarios.RunInSimulator(context.Background(), plan, 0) // 0 selects the lesson's seed
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("acquired by:", result.Acquired)
	fmt.Println("max holders:", result.MaxHolders)
	fmt.Println("requests:", result.Requests["total"])
	fmt.Println("expectations met:", result.OK())
	// Output:
	// acquired by: [c1 c2 c3]
	// max holders: 1
	// requests: 13
	// expectations met: true
}
