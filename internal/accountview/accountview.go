// Package accountview gives pictures and boards an account to show at every moment of a run.
package accountview

import (
	"lockstep/lock/resource"
	"lockstep/trace"
	"lockstep/trace/view"
)

// At is like [view.AccountAt], but returns a new account instead of nil before the first access.
func At(t *trace.Trace, n int) *view.Account {
	if a := view.AccountAt(t, n); a != nil {
		return a
	}
	return &view.Account{Holds: resource.InitialBalance, Due: resource.InitialBalance}
}
