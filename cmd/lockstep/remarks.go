package main

import (
	"sync"

	"github.com/spf13/cobra"
)

// remarks are what the server has to say. While there is a screen, they wait until it is left.
type remarks struct {
	cmd  *cobra.Command
	wait bool

	mu   sync.Mutex
	kept []string
}

// mostRemarks bounds how many wait: the same is often said again and again.
const mostRemarks = 20

func (r *remarks) add(text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.wait {
		r.cmd.PrintErrln("lockstep:", text)
	} else if len(r.kept) < mostRemarks {
		r.kept = append(r.kept, text)
	}
}

func (r *remarks) flush() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, text := range r.kept {
		r.cmd.PrintErrln("lockstep:", text)
	}
}
