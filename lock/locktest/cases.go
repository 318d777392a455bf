package locktest

import "lockstep/internal/program"

// A Case is a situation that a test puts a lock in. Its value is the name of the subtest.
type Case string

// The cases, in the order in which they run. After an Acquire or a Lock has failed, its client tries once more.
const (
	Contention     Case = "Contention"     // each client starts and asks once, and the requests come in many orders
	SecondRound    Case = "SecondRound"    // each client asks again after its release
	HolderCrash    Case = "HolderCrash"    // the holder crashes while others wait
	WaiterCrash    Case = "WaiterCrash"    // the first waiter crashes, or any client at any time
	LostRequest    Case = "LostRequest"    // the connection breaks before a request arrives
	LostReply      Case = "LostReply"      // a request is executed, but the connection breaks before the reply
	Burst          Case = "Burst"          // one request after another is lost, to use up the lock's retries
	LostConnection Case = "LostConnection" // the connection of the holder or of a waiter breaks
	SessionExpiry  Case = "SessionExpiry"  // a session expires, also between two requests
	LongHold       Case = "LongHold"       // the holder keeps the lock for longer than the waiters' own deadlines
	Timeout        Case = "Timeout"        // a waiter gives up, and each request of its cleanup or its reply is lost in turn
	Outage         Case = "Outage"         // no server can be reached for 3 s, and every session survives
	Partition      Case = "Partition"      // the holder is cut off until its session has expired and the next client holds the lock
	Delete         Case = "Delete"         // an operator deletes the znode of a waiter
)

// A builtinCase names a group of the schedules that "lockstep check" also tries on a program.
type builtinCase struct {
	name      Case
	situation program.Situation
	fakeSeeds int // the least number of seeds in virtual time
}

// Only chance finds an order of requests that needs no fault, so those cases get more seeds.
var cases = []builtinCase{
	{Contention, program.Contention, 40},
	{SecondRound, program.SecondRound, 20},
	{HolderCrash, program.HolderCrash, 6},
	{WaiterCrash, program.WaiterCrash, 16},
	{LostRequest, program.LostRequest, 0},
	{LostReply, program.LostReply, 0},
	{Burst, program.Burst, 0},
	{LostConnection, program.LostConnection, 12},
	{SessionExpiry, program.SessionExpiry, 0},
	{LongHold, program.LongHold, 0},
	{Timeout, program.Timeout, 12},
	{Outage, program.Outage, 0},
	{Partition, program.Partition, 0},
	{Delete, program.Delete, 0},
}

// whyNotStaged says why no run has put the lock in the situation of a case.
func (s *suite) whyNotStaged(c Case) string {
	switch {
	case c == Timeout && s.newEnvLock != nil:
		return "Acquire takes no context, and has not given up during a long hold"
	case c == Timeout:
		return "Lock has not given up, neither when its context ended nor during a long hold"
	case c == Delete:
		return "a waiter has no znode of its own that an operator could delete"
	case c == LongHold:
		return "no client has waited while another held the lock"
	}
	return "no run has reached a point at which to inject this fault"
}
