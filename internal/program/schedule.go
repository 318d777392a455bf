package program

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// An action is something that the scheduler does to a client. Its value is its letter in a printed schedule.
type action byte

const (
	open          action = 'o'
	openTogether  action = 'O' // open, and leave the requests of that call to the steps that follow
	acquire       action = 'a'
	try           action = 't' // acquire with a timeout
	tryLong       action = 'T' // acquire with a timeout so long that it is no reason to give up
	awaitTimeout  action = 'w' // wait until a timed acquire gives up
	awaitGiveUp   action = 'W' // keep the lock taken until the client begins to clean up after its timeout
	release       action = 'r'
	longHold      action = 'L' // keep the lock for Options.Hold, while the waiters run
	serve         action = 's' // process the client's next request and deliver the reply
	serveLate     action = 'h' // process the request, but hold the reply
	deliver       action = 'd' // deliver the held notifications and replies
	highSequence  action = 'N' // start the sequence numbers just below 10
	sweep         action = 'G' // delete the empty containers while no client uses the lock; the step's client is irrelevant
	awaitStepDown action = 'H' // wait until a holder whose session has expired no longer thinks that it holds the lock
	lapse         action = 'X' // expire the sessions that the client has not resumed
	crash         action = 'C'
	expire        action = 'E'
	disconnect    action = 'D'
	loseRequest   action = 'Q'
	loseReply     action = 'R'
	burst         action = 'B' // lose the client's requests until its call returns, up to a limit
	outage        action = 'U' // make the servers unreachable for all clients; with an operation, lose the client's request
	awaitServers  action = 'u' // wait until the outage has ended
	partition     action = 'P' // cut a holder off, and wait until its sessions have expired
	heal          action = 'p' // end the partition
	removal       action = 'K' // delete a waiter's znode, as an operator
)

// eventKinds gives the event with which an action starts.
var eventKinds = map[action]judge.Kind{
	acquire:     judge.Acquire,
	try:         judge.Try,
	tryLong:     judge.TryLong,
	release:     judge.Release,
	crash:       judge.Crash,
	expire:      judge.Expiry,
	disconnect:  judge.Disconnect,
	loseRequest: judge.LostRequest,
	loseReply:   judge.LostReply,
}

// faultActions holds the action for each supported fault.
var faultActions = [faultbudget.NumFaults]action{
	faultbudget.Crash:          crash,
	faultbudget.Expiry:         expire,
	faultbudget.LostConnection: disconnect,
	faultbudget.LostRequest:    loseRequest,
	faultbudget.LostReply:      loseReply,
}

// Supports reports whether a fault can be injected into a program.
func Supports(f faultbudget.Fault) bool { return f < faultbudget.NumFaults && faultActions[f] != 0 }

// isFault reports whether the action is a fault, or is as unusual as one when a schedule is shrunk or varied. That applies to
// a timeout, a long hold, high sequence numbers and a sweep.
func (a action) isFault() bool {
	switch a {
	case 0: // in faultActions, it marks an unsupported fault
		return false
	case burst, try, longHold, highSequence, sweep:
		return true
	}
	return slices.Contains(faultActions[:], a) || slices.Contains(flaglessFaults, a)
}

// flaglessFaults lists the faults that only a check without fault flags injects.
var flaglessFaults = []action{outage, partition, removal}

// isLengthy reports whether the fault takes seconds of real time.
func (a action) isLengthy() bool { return a == burst || a == outage || a == partition }

// excusesExit reports whether a client may exit when it notices the fault.
func (a action) excusesExit() bool { return a == expire || slices.Contains(flaglessFaults, a) }

// isScripted reports whether a random strategy never takes the action, so that a variation of a schedule must keep it.
func (a action) isScripted() bool {
	return slices.Contains([]action{openTogether, highSequence, sweep, awaitGiveUp}, a) || slices.Contains(flaglessFaults, a)
}

// makesCall reports whether the action is one of the calls that a client makes in each round.
func (a action) makesCall() bool { return a == acquire || a == release }

func (a action) opens() bool { return a == open || a == openTogether }

// passesMessage reports whether the action only lets a client's call proceed, without any delay or fault.
func (a action) passesMessage() bool { return a == serve || a == deliver }

// hitsRequest reports whether the action takes the place of serving a request.
func (a action) hitsRequest() bool { return a.losesOneMessage() || a == burst }

func (a action) losesOneMessage() bool { return a == loseRequest || a == loseReply }

func (a action) acquires() bool { return a == acquire || a == try || a == tryLong }

type step struct {
	client int
	action action
	op     trace.Op // if the action hits a request, its operation
	losses int      // for a burst, its most losses; 0 until it has ended, if it has the default length

	// after is serve or deliver for an expiry between two requests. The scheduler holds a client's messages,
	// so a plain expiry nearly always fails one of them, which reveals it. This one lets the message through first.
	// For an outage, serve means that the server executes the request, and the reply is lost.
	after action

	// session selects the one session that an expiry ends, by its place in [client.sessions], counting from 1. If it is 0,
	// the expiry ends all of them.
	session int
}

// The letters of the steps that have step.after.
const (
	expireAfterReply  = 'Z'
	expireAfterNotice = 'Y'
	outageAtReply     = 'V'
)

// loss returns the action that loses the message at which an outage begins.
func (st step) loss() action {
	if st.after == serve {
		return loseReply
	}
	return loseRequest
}

// belongsTo reports whether the step concerns a client. A sweep concerns only the server.
func (st step) belongsTo(client int) bool { return st.client == client && st.action != sweep }

func (st step) letter() byte {
	switch {
	case st.after == serve && st.action == outage:
		return outageAtReply
	case st.after == serve:
		return expireAfterReply
	case st.after == deliver:
		return expireAfterNotice
	}
	return byte(st.action)
}

// A Schedule is a sequence of steps. Its text form is like "1o,2o,1a,1Rcreate,2a,2B6create".
type Schedule []step

func (s Schedule) String() string {
	words := make([]string, len(s))
	for i, st := range s {
		words[i] = fmt.Sprintf("%d%c", st.client+1, st.letter())
		if st.action == burst {
			words[i] += strconv.Itoa(st.losses)
		}
		if st.session > 0 {
			words[i] += strconv.Itoa(st.session)
		}
		if st.op != trace.NoOp {
			words[i] += st.op.String()
		}
	}
	return strings.Join(words, ",")
}

var stepPattern = regexp.MustCompile(`^([1-9][0-9]?)(?:([oOatTwWrshdCDLNGHXUuPpK]|[EYZ][1-9]?)|([QRUV]|B[1-9][0-9]?)([^0-9].*))$`)

// ParseSchedule parses the result of [Schedule.String].
func ParseSchedule(text string) (s Schedule, err error) {
	opened := 0
	for i, word := range strings.Split(text, ",") {
		m := stepPattern.FindStringSubmatch(word)
		if m == nil {
			return nil, fmt.Errorf("step %d: unknown step %q", i+1, word)
		}
		number, _ := strconv.Atoi(m[1])
		st := step{client: number - 1, action: action((m[2] + m[3])[0])}
		switch st.action {
		case burst:
			st.losses, _ = strconv.Atoi(m[3][1:])
		case expireAfterReply:
			st.action, st.after = expire, serve
		case expireAfterNotice:
			st.action, st.after = expire, deliver
		case outageAtReply:
			st.action, st.after = outage, serve
		}
		if st.action == expire && len(m[2]) > 1 {
			st.session, _ = strconv.Atoi(m[2][1:])
		}
		if m[4] != "" {
			ops := trace.Ops()
			at := slices.IndexFunc(ops, func(op trace.Op) bool { return op.String() == m[4] })
			if at < 0 {
				return nil, fmt.Errorf("step %d: unknown operation %q", i+1, m[4])
			}
			st.op = ops[at]
		}
		if st.action.opens() {
			opened++
		}
		unavailable := number > min(opened, faultbudget.MaxClients)
		outOfOrder := st.action.opens() && number != opened
		if unavailable || outOfOrder {
			const rule = "at most %d clients can be used, and each must first be opened, in order"
			return nil, fmt.Errorf("step %d: "+rule, i+1, faultbudget.MaxClients)
		}
		s = append(s, st)
	}
	return s, nil
}

func (s Schedule) count(match func(step) bool) (n int) {
	for _, st := range s {
		if match(st) {
			n++
		}
	}
	return n
}

func (s Schedule) clients() int { return s.count(func(st step) bool { return st.action.opens() }) }
func (s Schedule) faults() int  { return s.count(func(st step) bool { return st.action.isFault() }) }

func (s Schedule) has(a action) bool {
	return slices.ContainsFunc(s, func(st step) bool { return st.action == a })
}

// hasAny reports whether the action of some step matches.
func (s Schedule) hasAny(matches func(action) bool) bool {
	return slices.ContainsFunc(s, func(st step) bool { return matches(st.action) })
}

// burstLosses returns the number of requests that the schedule's bursts lose.
func (s Schedule) burstLosses() (n int) {
	for _, st := range s {
		n += st.losses
	}
	return n
}

// reproducing returns s with the steps that a replay needs in order to repeat what timing has contributed to v.
func (s Schedule) reproducing(v *judge.Violation) Schedule {
	waited := slices.IndexFunc(v.Reasons, func(r judge.Reason) bool { return r.Cause == judge.WaitedLong })
	switch {
	case waited >= 0 && !s.has(longHold): // a busy machine has made the hold long
		return append(s, step{client: v.Reasons[waited].Other, action: longHold})
	case v.Symptom == judge.LostWakeup: // the event may have come before the client began to wait, so send it with the reply
		for i, st := range slices.Backward(s) {
			servesRequest := st.action == serve || st.action == serveLate
			if st.client == v.Reasons[0].Who && servesRequest {
				s[i].action = serveLate
				break
			}
		}
	}
	return s
}

// compare orders schedules by their number of faults, then of lengthy faults and joint starts, and then of steps.
func (s Schedule) compare(other Schedule) int {
	isElaborate := func(st step) bool { return st.action.isLengthy() || st.action == openTogether }
	return cmp.Or(s.faults()-other.faults(), s.count(isElaborate)-other.count(isElaborate), len(s)-len(other))
}

// openedInTurn returns s with each client opened before the next one.
func (s Schedule) openedInTurn() Schedule {
	s = slices.Clone(s)
	for i := range s {
		if s[i].action == openTogether {
			s[i].action = open
		}
	}
	return s
}

// simplifications returns variants of s that lack a client, a round, a fault or a joint start, or have one loss in the place of a
// burst or an outage.
func (s Schedule) simplifications() (all []Schedule) {
	without := func(drop func(i int, st step) bool) (rest Schedule) {
		for i, st := range s {
			if !drop(i, st) {
				rest = append(rest, st)
			}
		}
		return rest
	}
	if s.has(openTogether) {
		all = append(all, s.openedInTurn())
	}
	started := map[int]bool{}
	for at, this := range s {
		switch {
		case this.action.opens() && s.clients() > 1:
			rest := without(func(_ int, st step) bool { return st.belongsTo(this.client) })
			for i := range rest {
				if rest[i].action == sweep {
					rest[i].client = 0
				} else if rest[i].client > this.client {
					rest[i].client--
				}
			}
			if rest[0].action.opens() {
				all = append(all, rest)
			}
		case this.action.acquires():
			if started[this.client] {
				fromThisRound := func(i int, st step) bool { return st.belongsTo(this.client) && i >= at }
				inEarlierRounds := func(i int, st step) bool { return st.belongsTo(this.client) && i < at && !st.action.opens() }
				all = append(all, without(fromThisRound), without(inEarlierRounds))
			}
			started[this.client] = true
		}
		if this.action.isFault() {
			plain := slices.Clone(s)
			plain[at] = (step{client: this.client, action: serve})
			if this.action == try {
				plain[at].action = acquire
			}
			all = append(all, plain, s[:at+1])
		}
		if this.action.isLengthy() && this.op != trace.NoOp {
			all = append(all, append(slices.Clone(s[:at]), step{client: this.client, action: this.loss(), op: this.op}))
		}
	}
	return all
}
