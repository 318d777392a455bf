package check_test

import (
	"context"
	"fmt"
	"log"

	"lockstep/internal/check"
	"lockstep/scenarios"
)

// This example checks a lock that uses a persistent znode. The lock is correct until a holder crashes and leaves the
// znode behind.
func Example() {
	s, err := scenarios.ForLock("persistent")
	if err != nil {
		log.Fatal(err)
	}
	plan, err := s.Bind(map[string]string{"n": "2"}) // two clients
	if err != nil {
		log.Fatal(err)
	}
	sizes, err := check.PlansBySize(plan, check.Workload{}, 0, false)
	if err != nil {
		log.Fatal(err)
	}
	for _, crashes := range []int{0, 1} {
		out, err := check.Run(context.Background(), sizes, check.Options{Budget: check.Budget{check.Crash: crashes}})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("crashes=%d: %s\n", crashes, out.Verdict(out.Plan))
	}
	// Output:
	// crashes=0: PASS: no violation within the bounds and assumptions of this check.
	// crashes=1: FAIL: a client waits forever.
}
