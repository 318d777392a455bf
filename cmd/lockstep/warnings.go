package main

import (
	"sync"

	"lockstep/scenarios"
)

// warnings prints the warnings of the command's plans.
var warnings = warningPrinter{latest: map[*scenarios.Scenario]*scenarios.Plan{}, printed: map[string]bool{}}

// A warningPrinter prints each warning once. Some are known only after a plan has run.
type warningPrinter struct {
	mu        sync.Mutex
	scenarios []*scenarios.Scenario // in the order of their first use
	latest    map[*scenarios.Scenario]*scenarios.Plan
	printed   map[string]bool
}

// watch prints the warnings that a plan has now, and leaves its later ones to flush. It keeps one plan for each scenario.
func (w *warningPrinter) watch(p *scenarios.Plan) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if previous := w.latest[p.Scenario]; previous == nil {
		w.scenarios = append(w.scenarios, p.Scenario)
	} else {
		w.print(previous)
	}
	w.latest[p.Scenario] = p
	w.print(p)
}

// flush prints the warnings that runs have added, and forgets the plans.
func (w *warningPrinter) flush() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, s := range w.scenarios {
		w.print(w.latest[s])
	}
	w.scenarios = nil
	clear(w.latest)
}

func (w *warningPrinter) print(p *scenarios.Plan) {
	for _, warning := range p.Warnings() {
		if text := warning.Error(); !w.printed[text] {
			w.printed[text] = true
			printError(warning)
		}
	}
}
