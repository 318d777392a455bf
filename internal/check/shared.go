package check

import (
	"lockstep/internal/check/checkreport"
	"lockstep/internal/check/faultbudget"
)

// The types that the checker of programs shares. See their packages for documentation.
type (
	Fault  = faultbudget.Fault
	Budget = faultbudget.Budget
	Status = checkreport.Status
	Detail = checkreport.Detail
	Report = checkreport.Report
)

// The limits, faults and statuses that the checker of programs shares.
const (
	MaxClients = faultbudget.MaxClients
	MaxFaults  = faultbudget.MaxFaults

	Crash          = faultbudget.Crash
	LostRequest    = faultbudget.LostRequest
	LostReply      = faultbudget.LostReply
	LostConnection = faultbudget.LostConnection
	Expiry         = faultbudget.Expiry
	Restart        = faultbudget.Restart
	Deletion       = faultbudget.Deletion
	Takeover       = faultbudget.Takeover
	NumFaults      = faultbudget.NumFaults

	Pass          = checkreport.Pass
	Fail          = checkreport.Fail
	FencingNeeded = checkreport.FencingNeeded
	Inconclusive  = checkreport.Inconclusive
)
