package account

import (
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// This file gives pictures and boards an account to show at every moment of a run.

// AccountAt is like [view.AccountAt], but returns a new account instead of nil before the first access.
func AccountAt(t *trace.Trace, n int) *view.Account {
	if a := view.AccountAt(t, n); a != nil {
		return a
	}
	return &view.Account{Holds: InitialBalance, Due: InitialBalance}
}
