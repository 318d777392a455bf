package check

import "lockstep/internal/check/terms"

// Package terms defines and documents these types, because the checker of programs shares them.
type (
	Fault  = terms.Fault
	Budget = terms.Budget
	Status = terms.Status
	Detail = terms.Detail
	Report = terms.Report
)

// The limits, faults and verdicts of package terms.
const (
	MaxClients = terms.MaxClients
	MaxFaults  = terms.MaxFaults

	Crash          = terms.Crash
	LostRequest    = terms.LostRequest
	LostReply      = terms.LostReply
	LostConnection = terms.LostConnection
	Expiry         = terms.Expiry
	Restart        = terms.Restart
	Deletion       = terms.Deletion
	Takeover       = terms.Takeover
	NumFaults      = terms.NumFaults

	Pass          = terms.Pass
	Fail          = terms.Fail
	FencingNeeded = terms.FencingNeeded
	Inconclusive  = terms.Inconclusive
)
