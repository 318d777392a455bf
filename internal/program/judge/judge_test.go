package judge

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

var (
	plainKinds = map[string]Kind{"open": Open, "acquire": Acquire, "try": Try, "try-long": TryLong, "release": Release, "ok": Succeeded,
		"timeout": TimedOut, "error": Failed, "unsupported": Unsupported, "connect": Connected, "notify": Notified, "wait": Waited,
		"print": Printed, "exit": Exited, "crash": Crash, "expire": Expiry, "lapse": Lapse, "disconnect": Disconnect,
		"burst": Burst, "outage": Outage, "cut": Partition, "reachable": Reachable,
		"hold": LongHold, "ten": HighSequence, "stall": Stalled, "finish": Finished}
	operations = map[string]trace.Op{"create": trace.Create, "list": trace.GetChildren, "watch": trace.Exists,
		"watch-list": trace.GetChildren, "get": trace.Get, "delete": trace.Delete,
		"unwatch": trace.Other, "unwatch-all": trace.RemoveWatches}
	answers = map[string]Belief{"yes": Yes, "no": No, "?": Unknown, "-": NotAsked}
)

// parse returns the record of three clients of a queue lock in /l. Each step of the script, up to a semicolon, is a client's
// number, a word and its argument. A name such as a-1 stands for /l/a-0000000001.
func parse(t *testing.T, script string) *Record {
	r := &Record{Schedule: script, Layout: Layout{Lock: "/l", Claims: map[string]bool{"/l/": true}, Holds: strings.Contains(script, "says")}}
	for step := range strings.SplitSeq("1 open; 1 ok; 2 open; 2 ok; 3 open; 3 ok; "+script, ";") {
		words := strings.Fields(step)
		number, _ := strconv.Atoi(words[0])
		e := Event{Client: number - 1, Text: strings.Join(words[2:], " ")}
		path := e.Text
		if name, n, ok := strings.Cut(path, "-"); ok && !strings.HasPrefix(path, "/") {
			path = fmt.Sprintf("/l/%s-%010s", name, n)
		}
		request := trace.Msg{Class: trace.Request, Op: operations[words[1]], Path: path, Watch: strings.HasPrefix(words[1], "watch"),
			Append: words[1] == "create"}
		znode := Event{Client: e.Client, Path: path, Mode: trace.EphemeralZnode}
		switch word := words[1]; word {
		case "create", "persist", "ttl":
			znode.Kind = Created
			znode.Mode = map[string]trace.ZnodeMode{"create": trace.EphemeralZnode, "persist": trace.PersistentZnode, "ttl": trace.TTLZnode}[word]
			r.Events, request.Op = append(r.Events, znode), trace.Create
			e.Kind, e.Msg = Served, request
		case "delete":
			znode.Kind = Deleted
			r.Events = append(r.Events, znode)
			e.Kind, e.Msg, e.Text = Served, request, ""
		case "remove": // by an operator
			r.Events = append(r.Events, Event{Kind: Removal, Client: e.Client, Path: path})
			e = znode
			e.Kind = Deleted
		case "exists-already": // a plain create
			e.Kind, e.Msg = Served, trace.Msg{Class: trace.Request, Op: trace.Create, Path: path}
		case "start":
			e.Kind, e.Together = Open, true
		case "list", "watch", "watch-list", "get", "unwatch", "unwatch-all":
			e.Kind, e.Msg = Served, request
		case "loses", "changes":
			e = znode
			e.Kind = map[string]Kind{"loses": Deleted, "changes": Changed}[word]
		case "lose-request", "lose-reply":
			e.Kind = map[string]Kind{"lose-request": LostRequest, "lose-reply": LostReply}[word]
			e.Msg = trace.Msg{Class: trace.Request, Op: operations[e.Text]}
		case "is-woken": // by the request of the step before
			served := &r.Events[len(r.Events)-1]
			served.Woken = append(served.Woken, e.Client)
			continue
		case "recurs": // a background task also sends the request of the step before
			r.Events[len(r.Events)-1].MayBeTask = true
			continue
		case "repeats": // the request of the step before
			r.Events[len(r.Events)-1].Repeats = MinRepeats
			continue
		case "sweep":
			e = Event{Kind: Swept, Client: -1, Path: path}
		case "expire-other": // a session that has sent no request
			e.Kind, e.Partial, e.KeepsWatch = Expiry, true, true
		case "stall-in-churn":
			e.Kind, e.Churn = Stalled, true
		case "close":
			e.Kind, e.Msg.Class = Served, trace.Close
		case "ok-early":
			e.Kind, e.Queued = Succeeded, true
		case "reacquire":
			e.Kind, e.Recovered = Acquire, true
		case "retry":
			e.Kind, e.Recovered, e.IsRetry = Acquire, true, true
		case "refused": // a create
			request.Op = trace.Create
			e.Kind, e.Msg = Served, request
		case "old-lapse":
			e.Kind, e.Recovered = Lapse, true
		case "new-session":
			e.Kind, e.Msg.New = Connected, true
		case "ok-late":
			e.Kind, e.Took, e.Silence = Succeeded, 8*time.Second, 8*time.Second
		case "idle", "held-back", "delayed", "rest":
			e.Kind = map[string]Kind{"idle": Ticked, "held-back": Ticked, "delayed": Delayed, "rest": Rested}[word]
			e.Queued = word == "held-back"
			e.Took, _ = time.ParseDuration(e.Text)
		case "timeout-late", "error-late":
			e.Kind = plainKinds[strings.TrimSuffix(word, "-late")]
			e.Took = 3 * time.Second
		case "says", "still-says":
			e.Kind = Surveyed
			for _, answer := range words[2:] {
				e.Beliefs = append(e.Beliefs, answers[answer])
			}
			if word == "still-says" {
				e.Took = 12 * time.Second
			}
		default:
			if e.Kind = plainKinds[word]; e.Kind == 0 {
				t.Fatalf("unknown step %q", step)
			}
		}
		r.Events = append(r.Events, e)
	}
	return r
}

const (
	held     = "1 acquire; 1 create a-0; 1 list /l; 1 ok; "
	queued   = held + "2 acquire; 2 create b-1; 2 list /l; 2 watch a-0; "
	third    = queued + "3 acquire; 3 create c-2; 3 list /l; 3 watch b-1; "
	released = queued + "1 release; 1 delete a-0; 1 ok; "
	deposed  = queued + "1 expire; 1 loses a-0; 2 notify; 2 list /l; 2 ok; "

	cutOff   = queued + "1 cut; 1 expire; 1 loses a-0; 2 notify; 2 list /l; 2 ok; "
	bothWake = "1 release; 1 delete a-0; 1 ok; 2 list /l; 2 ok; 3 list /l; 3 ok"

	handover      = released + "2 notify; 2 list /l; 2 ok; 2 release; 2 delete b-1; 2 ok; 1 finish"
	wokenGivesUp  = released + "2 notify; 2 timeout"
	byName        = "1 acquire; 1 create z-0; 1 list /l; 1 ok; 2 acquire; 2 create a-1; 2 list /l; 2 ok"
	gaveUpInBurst = held + "2 acquire; 2 create b-1; 2 burst; 2 lose-request list; 2 lose-request list; 2 error ConnectionLoss; " +
		"1 release; 1 delete a-0; 1 ok; "
	anyOrder   = held + "2 acquire; 2 create b-1; 2 list /l; 2 ok"
	stopped    = queued + "1 release; 1 delete a-0; 1 close; 1 ok; 2 notify; "
	losesTwice = "1 release; 1 lose-request delete; 1 lose-request delete; "
	nextWins   = "2 acquire; 2 create b-1; 2 list /l; 2 ok"

	bothQueue    = "1 acquire; 1 create a-0; 2 acquire; 2 create b-1; 1 list /l; 2 list /l; "
	deadlocked   = bothQueue + "1 watch b-1; 2 watch a-0; "
	oneGivesUp   = "1 delete a-0; 1 timeout"
	asleep       = held + "2 acquire; 2 create b-1; 2 list /l; 1 release; 1 delete a-0; 1 ok; 1 idle 2s; "
	wakesUp      = asleep + "2 list /l; 2 ok"
	neverLooks   = asleep + "2 delete b-1; 2 timeout"
	pollsOn      = bothQueue + "1 idle 1s; 1 list /l; 2 list /l; 1 idle 2s; " + oneGivesUp
	tryAgain     = "2 acquire; 2 create b-2; 2 list /l; 2 watch a-0; 1 idle 3s; 2 delete b-2; 2 timeout"
	failed       = held + "2 acquire; 2 lose-request create; 2 error lost; 2 connect; "
	tidied       = "1 persist /l; " + held + "2 acquire; 2 get /l; 1 release; 1 delete a-0; 1 delete /l; 1 ok; "
	waiterWins   = "1 loses a-0; 2 notify; 2 list /l; 2 ok"
	pastDeadline = queued + "2 delete b-1; 2 error-late busy"
	wokenFails   = third + "2 delete b-1; 3 notify; 3 list /l; 3 delete c-2; 3 error-late busy"
	delayedWait  = queued + "2 delayed 2500ms; 2 delete b-1; 2 error-late busy"
	delayedStart = "1 acquire; 1 delayed 2500ms; 1 create a-0; 1 delete a-0; 1 error-late busy"
	lockedOut    = queued + "1 release; 1 ok; 1 idle 3s; 2 delete b-1; 2 timeout"
)

// rules gives, for each script, the property, symptom, triggers and causes of its violation, or "" if it has none.
var rules = []struct{ name, script, want string }{
	{"a handover", handover, ""},
	{"no waiting", anyOrder, "exclusion two-holders 0 [both]"},
	{"sorting by name", byName, "exclusion sorted-by-name 0 [both]"},
	{"sorting by name, and watching the own znode", "1 acquire; 1 create z-0; 1 list /l; 1 ok; 2 acquire; 2 create a-1; 2 list /l; 2 watch a-1; 2 ok",
		"exclusion sorted-by-name 0 [both]"},
	{"sorting as text", "1 ten; 1 acquire; 1 create a-9; 1 list /l; 1 ok; 2 acquire; 2 create b-10; 2 list /l; 2 ok", "exclusion two-holders 128 [both]"},
	{"no requests", "1 acquire; 1 ok; 2 acquire; 2 ok", "exclusion two-holders 0 [no-requests both]"},
	{"an impatient waiter", queued + "1 hold; 2 ok", "exclusion two-holders 64 [unnotified both]"},
	{"an impatient waiter on a busy machine", queued + "2 ok-late", "exclusion two-holders 64 [unnotified waited-long both]"},
	{"no second check", third + "2 crash; 2 loses b-1; 3 notify; 3 ok", "exclusion no-recheck 1 [unchecked both]"},
	{"no second check before the notification", third + "2 crash; 2 loses b-1; 3 ok", "exclusion no-recheck 1 [unchecked both]"},
	{"a holder whose old session lapses", queued + "1 old-lapse; 2 ok", "exclusion two-holders 0 [unnotified both]"},
	{"a winner that expires after the leader has stepped down", third + "1 disconnect; 1 delete a-0; 2 notify; 2 list /l; 2 expire; 2 loses b-1; " +
		"2 ok; 1 says no yes -; 3 notify; 3 list /l; 3 ok; 1 says no yes yes", ""},
	{"an expired holder", deposed + "1 finish", ""},
	{"an expired winner that removes its watches", "1 acquire; 1 create a-0; 1 watch-list /l; 1 expire; 1 loses a-0; 1 connect; " +
		"1 unwatch /l; 1 unwatch-all /l; 1 ok; 2 acquire; 2 create b-1; 2 list /l; 2 ok", ""},
	{"an expired waiter", queued + "2 expire; 2 loses b-1; 2 connect; 2 ok", "exclusion expired-waiter 2 [expired both]"},
	{"an ignored lost request", held + "2 acquire; 2 lose-request create; 2 ok", "exclusion ignored-failure 8 [unanswered both]"},
	{"an ignored lost reply", held + "2 acquire; 2 lose-reply list; 2 ok", "exclusion ignored-failure 8 [unanswered both]"},
	{"a flag that stays set", queued + "1 release; 1 lose-reply delete; 1 loses a-0; 1 error NoNode; 2 notify; 2 list /l; 2 ok; 1 reacquire; 1 ok",
		"exclusion stale-state 16 [carried-on no-request both]"},
	{"an error after a failed release", held + "1 release; 1 lose-reply delete; 1 loses a-0; 1 error NoNode; 1 reacquire; 1 error locked",
		"error error 16 [carried-on error recovered]"},
	{"a deleted holder", queued + "2 delete a-0; 1 finish", "ownership foreign-delete 0 [deleted]"},
	{"a deleted holder and its successor", queued + "2 delete a-0; 2 list /l; 2 ok", "exclusion foreign-delete 0 [deleted both]"},

	{"a closed client that enters first", stopped + "1 acquire; 1 ok; 2 list /l; 2 ok", "exclusion two-holders 0 [no-request closed false-holder]"},
	{"a closed client that enters second", stopped + "2 list /l; 2 ok; 1 acquire; 1 ok", "exclusion two-holders 0 [no-request closed both]"},
	{"a client that has opened another session", stopped + "1 new-session; 1 acquire; 1 ok; 2 list /l; 2 ok",
		"exclusion two-holders 0 [no-request false-holder]"},
	{"no request after an earlier fault", "1 disconnect; 1 reacquire; 1 ok; " + nextWins, "exclusion two-holders 16 [no-request false-holder]"},
	{"an acquire that closes its session", "1 acquire; 1 create a-0; 1 loses a-0; 1 close; 1 ok; " + nextWins,
		"exclusion two-holders 0 [no-znode closed false-holder]"},
	{"a first holder without a znode", "1 acquire; 1 list /l; 1 ok; " + nextWins, "exclusion two-holders 0 [no-znode false-holder]"},
	{"a second holder without a znode", held + "2 acquire; 2 list /l; 2 ok", "exclusion two-holders 0 [no-znode both]"},
	{"a first holder that has ignored a loss", "1 acquire; 1 lose-request create; 1 ok; " + nextWins,
		"exclusion ignored-failure 8 [unanswered false-holder assumed-holder]"},
	{"a waiter that returns before the winner", "1 acquire; 1 create a-0; 2 acquire; 2 create b-1; 2 watch a-0; 2 ok; 1 list /l; 1 ok",
		"exclusion two-holders 0 [unnotified false-holder]"},
	{"a holder that has kept its znode", held + "1 release; 1 ok; 1 acquire; 1 ok; " + nextWins, "exclusion two-holders 0 [both]"},
	{"a holder whose create is on its way", "1 acquire; 1 ok-early; " + nextWins, "exclusion two-holders 0 [both]"},
	{"two holders without znodes", "1 acquire; 1 list /l; 1 ok; 2 acquire; 2 list /l; 2 ok", "exclusion two-holders 0 [both]"},

	{"a holder that has stepped down", queued + "1 disconnect; 1 delete a-0; 2 notify; 2 list /l; 2 ok; 1 says no yes -", ""},
	{"two that say yes", anyOrder + "; 1 says yes yes -", "exclusion two-holders 0 [both]"},
	{"one that cannot say", anyOrder + "; 1 says ? yes -", "exclusion two-holders 0 [both]"},
	{"one that has not been asked", anyOrder + "; 1 says yes - -", ""},
	{"one that is asked later", anyOrder + "; 1 says yes - -; 1 says yes yes -", "exclusion two-holders 0 [both]"},
	{"a leader that never steps down", deposed + "1 connect; 1 still-says yes yes -", "exclusion keeps-holding 2 [still-holds]"},
	{"a leader that has time left", deposed + "1 connect; 1 says yes yes -", ""},
	{"a leader that has not been told", deposed + "1 still-says yes yes -", ""},
	{"a leader that steps down in time", deposed + "1 connect; 1 still-says no yes -", ""},
	{"a leader without a successor", held + "1 expire; 1 loses a-0; 1 connect; 1 still-says yes - -", ""},

	{"a holder that closes its session after a disconnection", queued + "1 disconnect; 1 connect; 1 close; " + waiterWins,
		"exclusion dropped-session 16 [closed-in-hold false-holder assumed-holder]"},
	{"a holder that never reconnects", queued + "1 disconnect; 1 lapse; " + waiterWins,
		"exclusion dropped-session 16 [lapsed-in-hold false-holder assumed-holder]"},
	{"one that still says yes", queued + "1 disconnect; 1 lapse; " + waiterWins + "; 1 says yes yes -",
		"exclusion dropped-session 16 [lapsed-in-hold false-holder]"},
	{"one that has stepped down", queued + "1 disconnect; 1 lapse; " + waiterWins + "; 1 says no yes -", ""},
	{"one that gives up after two disconnections", queued + "1 disconnect; 1 connect; 1 disconnect; 1 lapse; " + waiterWins, ""},
	{"one that closes a session that has expired", queued + "1 expire; 1 close; " + waiterWins, ""},

	{"a retry that fails", failed + "2 retry; 2 error broken", ""},
	{"a retry that gives up", failed + "1 release; 1 delete a-0; 1 ok; 2 retry; 2 timeout", ""},
	{"a required retry that fails", failed + "2 reacquire; 2 error broken", "error error 8 [error recovered]"},
	{"a retry that hangs", failed + "1 release; 1 delete a-0; 1 ok; 2 retry; 2 stall", "progress stuck 8 [blocked retried]"},
	{"a retry that leaves its znode", failed + "2 retry; 2 create b-1; 2 error broken; 1 release; 1 delete a-0; 1 ok; 1 stall",
		"leftover orphan 8 [error left retried]"},
	{"a release that fails after a retry", failed + "1 release; 1 delete a-0; 1 ok; 2 retry; 2 create b-1; 2 ok; 2 release; 2 error broken",
		"error error 8 [error recovered retried]"},

	{"a deadline in other words", pastDeadline, ""},
	{"a limited number of polls", held + "2 acquire; 2 refused a-0; 2 refused a-0; 2 error-late busy", ""},
	{"a deadline behind the znode of a client that has had a fault", "1 acquire; 1 create a-0; 1 crash; 2 acquire; 2 watch a-0; 2 error-late busy", ""},
	{"other words after a short wait", queued + "2 wait; 2 delete b-1; 2 error busy", "error error 0 [error may-be-timeout]"},
	{"a programming error after a long wait", queued + "2 delete b-1; 2 error-late NameError", "error error 0 [error]"},
	{"a slow error without a wait", held + "2 acquire; 2 list /l; 2 error-late busy", "error error 0 [error may-be-timeout]"},
	{"a long wait without a holder", deadlocked + "1 error-late busy", "error error 0 [error may-be-timeout]"},
	{"an error after a short wait and a long delay", delayedWait, "error error 0 [error may-be-timeout]"},
	{"an error after a long delay alone", delayedStart, "error error 0 [error]"},
	{"an error after a notification", wokenFails, "error error 0 [error]"},
	{"a deadline after a notification and another wait", third + "2 delete b-1; 3 notify; 3 list /l; 3 watch a-0; 3 error-late busy", ""},
	{"an error after a refused request", third + "2 delete b-1; 3 get b-1; 3 delete c-2; 3 error-late NoNode", "error vanished-child 0 [error child-vanished]"},
	{"an error for a znode that exists", held + "2 acquire; 2 delayed 100ms; 2 refused a-0; 2 error NodeExists", "error error 0 [error]"},

	{"a deleted parent", tidied + "2 delayed 100ms; 2 refused b-; 2 list /l; 2 error NoNode", "error deleted-parent 0 [error parent-deleted]"},
	{"a parent that is created again", tidied + "2 refused b-; 2 persist /l; 2 error other", "error error 0 [error]"},
	{"a parent that the server has deleted", "1 persist /l; 1 sweep /l; 1 loses /l; 2 acquire; 2 refused b-; 2 error NoNode",
		"error error 512 [error container-deleted]"},

	{"giving up on a free lock", "1 acquire; 1 timeout", "availability gives-up 0 [refused]"},
	{"a short timeout", "1 try; 1 timeout", ""},
	{"an unsupported timeout", "1 try; 1 unsupported; 1 timeout", "availability gives-up 0 [refused]"},
	{"giving up on a held lock", queued + "2 timeout", ""},
	{"giving up when woken", wokenGivesUp, "availability gives-up 0 [woken]"},
	{"giving up when woken, with high numbers", "1 ten; " + wokenGivesUp, "availability gives-up 128 [woken]"},
	{"a deadlock that times out", deadlocked + "1 idle 3s; " + oneGivesUp, "availability gives-up 0 [watched watched gave-up-in-stall]"},
	{"a deadlock that raises a timeout", deadlocked + "1 idle 3s; 1 error timed out", "availability gives-up 0 [watched watched gave-up-in-stall]"},
	{"a deadlock with a health check", deadlocked + "1 idle 1s; 1 get /; 1 idle 2s; " + oneGivesUp,
		"availability gives-up 0 [watched watched gave-up-in-stall]"},
	{"a stall that is too short", deadlocked + "1 idle 400ms; " + oneGivesUp, ""},
	{"a stall that Lockstep causes", deadlocked + "1 held-back 3s; " + oneGivesUp, ""},
	{"a stall after a longer delay", deadlocked + "1 held-back 2s; 1 idle 1s; " + oneGivesUp, ""},
	{"a stall behind a client that is recovering", deadlocked + "2 disconnect; 1 idle 3s; " + oneGivesUp, ""},
	{"a timeout in a long hold", queued + "1 idle 3s; 2 timeout", ""},
	{"a timeout in a slow release", queued + "1 release; 1 idle 3s; 2 timeout", ""},
	{"a short stall after a long hold", queued + "1 idle 2s; 1 release; 1 delete a-0; 1 ok; 1 idle 1s; 2 timeout", ""},
	{"a wait for a crashed holder's lease", queued + "1 crash; 1 loses a-0; 2 notify; 1 idle 3s; 2 timeout", ""},
	{"a stall after a waiter's crash", third + "2 crash; 2 loses b-1; 3 notify; 3 list /l; 1 release; 1 delete a-0; 1 ok; 1 idle 3s; 3 timeout",
		"availability gives-up 1 [gave-up-in-stall]"},
	{"a self-wait that raises a timeout", "1 acquire; 1 create a-0; 1 watch a-0; 1 idle 3s; 1 error timed out",
		"availability self-wait 0 [own gave-up-in-stall]"},
	{"a missed deletion that times out", held + "2 acquire; 2 create b-1; 1 release; 1 delete a-0; 1 ok; 2 watch a-0; 1 idle 3s; 2 timeout",
		"availability missed-deletion 0 [missed gave-up-in-stall]"},
	{"a lost wakeup that costs the next waiter its time", third + "1 release; 1 delete a-0; 1 ok; 2 notify; 1 idle 3s; 2 list /l; 2 ok; 3 timeout",
		"availability lost-wakeup 0 [ignored gave-up-in-stall]"},
	{"a waiter that is notified just as a stall becomes noticeable", bothQueue + "1 idle 450ms; 2 notify; 1 idle 50ms; 2 list /l; " +
		"2 watch a-0; 1 idle 2s; 2 timeout", "availability gives-up 0 [gave-up-in-stall]"},
	{"a lost wakeup whose notification was held back", released + "1 held-back 2s; 2 notify; 1 idle 500ms; 1 idle 3s; 2 timeout",
		"availability lost-wakeup 0 [ignored gave-up-in-stall]"},
	{"a waiter that never looks again", neverLooks, "availability gives-up 0 [gave-up-in-stall]"},
	{"livelock", bothQueue + "1 idle 1s; 2 delete b-1; 2 create b-2; 1 idle 1s; 2 delete b-2; 2 create b-3; 1 idle 1s; " + oneGivesUp, ""},
	{"a znode that may yet be deleted", lockedOut, ""},
	{"giving up when woken behind its own old znode", queued + "1 release; 1 ok; 1 acquire; 1 create a-2; 1 watch b-1; " +
		"2 delete b-1; 2 timeout; 1 notify; 1 timeout", ""},
	{"a last chance that fails", lockedOut + "; 2 rest 12s; " + tryAgain, "leftover orphan 0 [empty-release left gave-up-again]"},
	{"a last chance after a burst", gaveUpInBurst + "3 acquire; 3 timeout; 3 rest 12s; 3 acquire; 3 timeout",
		"leftover orphan 264 [error left gave-up-again lost-in-a-row]"},
	{"a last chance without a znode", held + "1 crash; 1 loses a-0; 2 acquire; 2 timeout; 2 rest 12s; 2 acquire; 2 timeout",
		"availability gives-up 1 [gave-up-again]"},
	{"a last chance with a fault", lockedOut + "; 2 rest 12s; 2 acquire; 2 lose-request create; 2 timeout", ""},
	{"a delayed acquire", "1 acquire; 1 held-back 3s; 1 delayed 3s; 1 timeout-late", ""},
	{"a delayed acquire that raises", "1 acquire; 1 held-back 3s; 1 delayed 3s; 1 error-late timed out", ""},
	{"an acquire on a busy machine", "1 acquire; 1 held-back 400ms; 1 timeout-late", ""},
	{"a short delay", "1 acquire; 1 held-back 3s; 1 delayed 1s; 1 timeout-late", "availability gives-up 0 [refused]"},
	{"a delay of a long timeout", "1 try-long; 1 delayed 3s; 1 timeout-late", "availability gives-up 0 [refused]"},
	{"a short timeout that raises", "1 try; 1 error timed out", ""},
	{"a short timeout with another error", "1 try; 1 error closed", "error error 32 [error]"},
	{"an error", "1 acquire; 1 error KeyError", "error error 0 [error]"},
	{"an error after a sweep", "1 sweep /l; 1 acquire; 1 error NoNode", "error error 512 [error container-deleted]"},
	{"an acquire after a sweep", "1 sweep /l; " + handover, ""},
	{"an error after a fault", "1 acquire; 1 lose-request create; 1 error ConnectionLoss", ""},
	{"an error after recovery", "1 acquire; 1 lose-request create; 1 error ConnectionLoss; 1 reacquire; 1 error closed", "error error 8 [error recovered]"},
	{"the lock's own timeout", queued + "2 wait; 2 error timed out", ""},
	{"perhaps the lock's own timeout", queued + "2 wait; 2 error busy", "error error 0 [error may-be-timeout]"},
	{"an error that a timeout has caused", queued + "2 wait; 2 error Busy(), caused by LockTimeout()", ""},
	{"a mistake after a timeout", queued + "2 wait; 2 error NameError(), caused by LockTimeout()", "error error 0 [error]"},
	{"a timeout that a mistake has caused", queued + "2 wait; 2 error LockTimeout(), caused by NameError()", "error error 0 [error]"},
	{"an error about a timeout", "1 acquire; 1 error invalid timeout", "error error 0 [error]"},
	{"an undefined name", queued + "2 wait; 2 error NameError(deadline)", "error error 0 [error]"},
	{"a wrapped null pointer", queued + "2 wait; 2 error ExecutionException: java.lang.NullPointerException: timeout", "error error 0 [error]"},
	{"a znode named after a timeout", queued + "2 wait; 2 error NoNode for /deadlines/a", "error error 0 [error may-be-timeout]"},
	{"a timeout that names its znode", queued + "2 wait; 2 error LockTimeout on /l after 5 s", ""},
	{"a success after a burst", held + "2 acquire; 2 burst; 2 lose-request list; 2 lose-request list; 2 ok",
		"exclusion ignored-failure 264 [unanswered both lost-in-a-row]"},
	{"a success after a burst and a cleanup", held + "2 acquire; 2 create b-1; 2 burst; 2 lose-request list; 2 lose-request list; 2 delete b-1; 2 ok",
		"exclusion ignored-failure 264 [no-znode both lost-in-a-row]"},
	{"a holder that deletes its znode", held + "1 delete a-0; " + nextWins, "exclusion own-delete 0 [deleted-own false-holder]"},
	{"a holder that closes its session", held + "1 loses a-0; 1 close; " + nextWins, "exclusion dropped-session 0 [closed-in-hold false-holder]"},
	{"a burst during the hold", held + "1 burst; 1 lose-request get; 1 lose-request get; 1 delete a-0; " + nextWins,
		"exclusion own-delete 272 [deleted-own false-holder assumed-holder lost-in-a-row]"},
	{"a burst in an earlier acquire", held + "2 acquire; 2 burst; 2 lose-request list; 2 lose-request list; 2 error ConnectionLoss; " +
		"2 acquire; 2 create b-1; 2 delete b-1; 2 ok", "exclusion two-holders 264 [no-znode both lost-in-a-row]"},
	{"a burst of one loss", held + "2 acquire; 2 burst; 2 lose-request list; 2 ok", "exclusion ignored-failure 8 [unanswered both]"},
	{"a loss in the call after a burst", held + "2 acquire; 2 burst; 2 lose-request list; 2 error ConnectionLoss; " +
		"2 acquire; 2 lose-request list; 2 ok", "exclusion ignored-failure 8 [unanswered both]"},
	{"a loss after a burst and a successful retry", held + "2 acquire; 2 burst; 2 lose-request create; 2 create b-1; 2 lose-request list; 2 ok",
		"exclusion ignored-failure 8 [unanswered both]"},
	{"separate losses in the acquire after a burst", held + "2 acquire; 2 burst; 2 lose-request list; 2 lose-request list; 2 error ConnectionLoss; " +
		"2 acquire; 2 lose-request create; 2 create b-1; 2 lose-request delete; 2 delete b-1; 2 ok",
		"exclusion two-holders 264 [no-znode both lost-in-a-row]"},
	{"a harmless znode after a burst", gaveUpInBurst + "1 stall", ""},
	{"a blocking znode after a burst", gaveUpInBurst + "3 acquire; 3 create c-2; 3 list /l; 3 watch b-1; 1 stall",
		"leftover orphan 264 [error left blocked lost-in-a-row]"},
	{"a release that gives up in an outage", queued + "1 outage; 2 outage; 1 release; 1 error NoServer; 1 reachable; 2 reachable; 1 stall",
		"leftover orphan 1024 [error left kept-session blocked sessions-survived]"},
	{"a release that ends after an outage", held + "1 outage; 1 release; 1 error NoServer; 1 reachable; 1 delete a-0; 1 stall", ""},
	{"an acquire that succeeds in an outage", held + "1 outage; 2 outage; 2 acquire; 2 ok", "exclusion ignored-failure 1024 [unanswered both assumed-holder]"},
	{"an error after the recovery from an outage", "1 outage; 1 reachable; 1 reacquire; 1 error broken", "error error 1024 [error recovered]"},
	{"a holder that gives its session up in an outage", queued + "1 outage; 1 reachable; 1 lapse; " + waiterWins, ""},
	{"an exit in an outage", held + "1 outage; 1 exit status 1", ""},

	{"a holder that is cut off", cutOff + "1 finish", ""},
	{"one that still says yes in time", cutOff + "1 says yes yes -", ""},
	{"one that still says yes too late", cutOff + "1 still-says yes yes -", "exclusion holds-in-partition 2048 [holds-in-partition]"},
	{"one whose holds waits for the servers", cutOff + "1 still-says ? yes -", ""},
	{"its late release", cutOff + "1 reachable; 1 connect; 1 release; 1 delete b-1; 1 ok; 1 finish",
		"ownership foreign-delete 2048 [deleted released-late]"},

	{"a waiter without its znode", third + "2 remove b-1; " + bothWake, "exclusion deleted-waiter 4096 [removed false-holder assumed-holder]"},
	{"one that fails", third + "2 remove b-1; 2 error deleted", ""},
	{"one that queues again", third + "2 remove b-1; 2 create b-3; " + bothWake, "exclusion two-holders 4096 [both assumed-holder]"},

	{"a holder that has queued again and deletes its znode", "1 acquire; 1 lose-request list; 1 expire; 1 new-session; 1 create a-0; 1 list /l; " +
		"1 ok; 1 delete a-0; " + nextWins, "exclusion own-delete 10 [deleted-own false-holder assumed-holder]"},
	{"a znode from open", "4 open; 4 create d-0; 4 ok; 1 stall", "leftover orphan 0 [created-in-open]"},
	{"a joint start", "4 start; 5 start; 4 persist /l; 5 exists-already /l; 5 error NodeExists", "error create-race 8192 [error created-first]"},
	{"a later error in a joint start", "4 start; 5 start; 4 persist /l; 5 exists-already /l; 5 get /l; 5 error other", "error error 8192 [error]"},

	{"an exit", held + "1 exit status 1", "exit exit 0 [exited]"},
	{"an exit after an expiry", held + "1 expire; 1 exit status 1", ""},

	{"an empty release", queued + "1 release; 1 ok; 1 stall", "leftover orphan 0 [empty-release left blocked]"},
	{"a release that deletes nothing", queued + "1 release; 1 list /l; 1 ok; 1 stall", "leftover orphan 0 [left blocked]"},
	{"an abandoned wait", held + "2 try; 2 create b-1; 2 timeout; 1 release; 1 delete a-0; 1 ok; 1 stall", "leftover orphan 32 [left]"},
	{"a persistent znode", "1 acquire; 1 persist a-0; 1 ok; 1 crash; 1 stall", "leftover persistent 1 [left]"},
	{"a persistent znode after a failed release", "1 acquire; 1 persist a-0; 1 ok; " + losesTwice + "1 error lost; 1 crash; 1 stall",
		"leftover persistent 17 [error left assumed-exit]"},
	{"a release that gives up after one loss", queued + "1 release; 1 lose-request delete; 1 error lost; 1 stall",
		"leftover orphan 16 [error left kept-session blocked]"},
	{"a release that ends in the background", held + "1 release; 1 lose-request delete; 1 error lost; 1 delete a-0; 1 stall", ""},
	{"an exit after a failed release", held + "1 release; 1 lose-request delete; 1 error lost; 1 exit status 1", ""},
	{"a TTL znode", "1 acquire; 1 ttl a-0; 1 ok; 1 crash; 2 acquire; 1 stall", ""},
	{"a session that lapses", queued + "1 disconnect; 1 release; 1 ok; 1 lapse; 1 loses a-0; 2 notify; 2 list /l; 2 ok; 1 finish", ""},
	{"a second znode", "1 acquire; 1 lose-reply create; 1 create a-0; 1 create a-1; 1 watch a-0; 1 stall", "progress orphan 4 [blocked own]"},
	{"a watch on its own znode", "1 acquire; 1 create a-0; 1 watch a-0; 1 stall", "progress self-wait 0 [blocked own]"},
	{"a waiter that sleeps through a disconnection", queued + "2 disconnect; 1 release; 1 delete a-0; 1 ok; 2 stall",
		"progress stuck 8 [blocked disconnected-in-wait]"},
	{"a disconnection before the wait", held + "2 acquire; 2 create b-1; 2 disconnect; 1 release; 1 delete a-0; 1 ok; 2 stall", "progress stuck 8 [blocked]"},
	{"polling its own znode", bothQueue + "1 get a-0; 1 repeats; 1 stall", "progress self-wait 0 [blocked own]"},
	{"a task that reads its client's znode", bothQueue + "1 get a-0; 1 repeats; 1 recurs; 1 stall", "progress stuck 0 [blocked]"},
	{"a stall behind a holder", queued + "1 stall", ""},
	{"a missed deletion", released + "2 notify; 2 watch a-0; 1 stall", "progress missed-deletion 0 [blocked missed]"},
	{"a lost wakeup", released + "2 notify; 1 stall", "progress lost-wakeup 0 [blocked ignored]"},
	{"a lost wakeup after a long hold", queued + "1 idle 9s; 1 release; 1 delete a-0; 1 ok; 2 notify; 1 idle 2s; 1 stall",
		"progress lost-wakeup 0 [blocked ignored]"},
	{"a notification just before the patience runs out", bothQueue + "1 idle 2s; 2 notify; 1 idle 50ms; 1 stall", "progress stuck 0 [blocked]"},
	{"a notification at the end of a livelock", bothQueue + "1 idle 2s; 1 loses a-0; 2 notify; 1 idle 50ms; 1 stall-in-churn",
		"progress stuck 0 [blocked]"},
	{"a failed watch at the end of a livelock", bothQueue + "1 idle 2s; 1 loses a-0; 2 watch a-0; 2 repeats; 1 idle 50ms; 1 stall-in-churn",
		"progress stuck 0 [blocked]"},
	{"a missed deletion beside a livelock", bothQueue + "1 loses a-0; 2 watch a-0; 1 idle 2s; 1 stall-in-churn",
		"progress missed-deletion 0 [blocked missed]"},
	{"an exception in a watcher", released + "2 notify; 2 watch a-0; 2 print Traceback (most recent call last):; 2 print KeyError; 1 stall",
		"progress watcher-exception 0 [blocked exception]"},
	{"ordinary output", released + "2 notify; 2 print no Error here; 1 stall", "progress lost-wakeup 0 [blocked ignored]"},
	{"a watch in a session that survives", queued + "2 expire-other; 1 release; 1 delete a-0; 1 ok; 1 stall", "progress stuck 2 [blocked one-session]"},
	{"a watch that has expired", queued + "2 expire; 2 loses b-1; 1 release; 1 delete a-0; 1 ok; 1 stall", "progress stuck 2 [blocked lost-watch]"},
}

func describe(v *Violation) string {
	if v == nil {
		return ""
	}
	var causes []Cause
	for _, r := range v.Reasons {
		causes = append(causes, r.Cause)
	}
	return fmt.Sprintf("%s %s %d %s", v.Property, v.Symptom, v.Triggers, causes)
}

func TestRules(t *testing.T) {
	for _, rule := range rules {
		v := Judge(parse(t, rule.script), Knowledge{}).Violation
		if got := describe(v); got != rule.want {
			t.Errorf("%s: got %q, want %q", rule.name, got, rule.want)
		}
		if v != nil && !slices.Contains(bySeverity, v.Property) { // it would be reported ahead of two holders
			t.Errorf("%s: the property %q has no rank; add it to bySeverity in violation.go", rule.name, v.Property)
		}
	}
}

func TestNotes(t *testing.T) {
	const cycle = "1 acquire; 1 create %s; 1 create a-%d; 1 ok; 1 release; 1 delete a-%[2]d; 1 ok; "
	round := func(path string, n int) string { return fmt.Sprintf(cycle, path, n) }
	const (
		secondLeaves  = third + "2 delete b-1; 3 notify; 3 list /l; 3 watch a-0; "
		secondReturns = secondLeaves + "2 timeout; 2 acquire; 2 create b-3; 2 list /l; "
		wakesBoth     = "1 release; 1 delete a-0; 2 is-woken; 3 is-woken"
	)
	for _, c := range []struct {
		name, script string
		want         Notes
	}{
		{"overtaking", released + "3 acquire; 3 ok", Notes{Unfair: true}},
		{"a long wait", held + "2 acquire; 2 wait; 1 release; 1 ok; 2 ok-late", Notes{LongestWait: 8 * time.Second}},
		{"a leader that is never told", deposed + "1 still-says yes yes -", Notes{Untold: true}},
		{"polling", held + "2 acquire; 2 list /l; 2 list /l; 2 list /l; 2 list /l", Notes{Polls: true}},
		{"a health check", held + "2 acquire; 2 get /; 2 get /; 2 get /; 2 get /", Notes{}},
		{"a task that lists the queue", held + "2 acquire" + strings.Repeat("; 2 list /l; 2 recurs", 4), Notes{}},
		{"polling beside a heartbeat", held + "2 acquire" + strings.Repeat("; 2 list /l; 1 changes /beat", 4), Notes{Polls: true}},
		{"reading after changes", held + "2 acquire; 2 get /l; 2 get /l; 1 changes a-0; 2 get /l; 2 get /l", Notes{}},
		{"a herd", third + "3 watch a-0; " + wakesBoth, Notes{Wakeups: 2}},
		{"a herd that watches the children", held + "2 acquire; 2 watch-list /l; 3 acquire; 3 watch-list /l; " + wakesBoth, Notes{Wakeups: 2}},
		{"a herd whose watches were set in open", held + "2 acquire; 3 acquire; " + wakesBoth, Notes{Wakeups: 2}},
		{"a watch from an acquire that gave up", secondReturns + "2 watch c-2; " + wakesBoth, Notes{Wakeups: 1}},
		{"a watch from an acquire that is giving up", secondLeaves + wakesBoth, Notes{Wakeups: 1}},
		{"a watch that is set again", secondReturns + "2 watch a-0; " + wakesBoth, Notes{Wakeups: 2}},
		{"an old watch beside a new one", secondReturns + "2 watch-list /l; " + wakesBoth, Notes{Wakeups: 2}},
		{"a release that leaves its znode", held + losesTwice + "1 error lost; 1 crash", Notes{AssumedExit: "lost"}},
		{"a release that has lost one request", held + "1 release; 1 lose-request delete; 1 error lost; 1 crash", Notes{}},
		{"a release after a disconnection in the hold", held + "1 disconnect; 1 release; 1 error lost; 1 crash", Notes{AssumedExit: "lost"}},
		{"a release that fails without a text", held + losesTwice + "1 error; 1 crash", Notes{AssumedExit: "error"}},
		{"a release that has deleted its znode", held + "1 release; 1 lose-reply delete; 1 loses a-0; 1 error lost; 1 crash", Notes{}},
		{"a crash in release", held + "1 release; 1 crash", Notes{}},
		{"a leak", round("/alive-1", 0) + round("/alive-2", 1) + "1 finish", Notes{Leaked: []string{"/alive-1", "/alive-2"}}},
		{"one znode for each session", round("/alive-1", 0) + "1 new-session; " + round("/alive-2", 1) + "1 finish", Notes{}},
		{"unrelated znodes", round("/parent", 0) + round("/counter", 1) + "1 finish", Notes{}},
	} {
		c.want.Acquired = true
		if got := Judge(parse(t, c.script), Knowledge{}).Notes; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}

func TestHeldBackTimeoutIsDoubtful(t *testing.T) {
	for script, want := range map[string]bool{
		deadlocked + "1 held-back 3s; " + oneGivesUp:       true,
		queued + "1 held-back 3s; 2 delete b-1; 2 timeout": false, // the holder explains it
	} {
		if v := Judge(parse(t, script), Knowledge{}); v.DelayedTimeout != want || v.Violation != nil {
			t.Errorf("%s: got %+v, want no violation and DelayedTimeout = %v", script, v, want)
		}
	}
}

func TestConcerns(t *testing.T) {
	queue := Layout{Lock: "/app/l", Claims: map[string]bool{"/app/l/": true, "/app/owner": true}}
	single := Layout{Lock: "/app/l", Claims: map[string]bool{"/app/l": true}}
	for _, c := range []struct {
		layout Layout
		op     trace.Op
		path   string
		want   bool
	}{
		{queue, trace.Exists, "/", false},
		{queue, trace.GetChildren, "/", false},
		{queue, trace.Set, "/app/log", false},
		{queue, trace.Exists, "/app/l", true},
		{queue, trace.Create, "/app/l/a-", true},
		{queue, trace.Get, "/app/owner", true},
		{queue, trace.Multi, "/other", true},
		{single, trace.Exists, "/app", false},
		{single, trace.GetChildren, "/app", true},
		{Layout{}, trace.Exists, "/", true},
	} {
		if got := c.layout.Concerns(trace.Msg{Op: c.op, Path: c.path}); got != c.want {
			t.Errorf("%v %s with the claims %v: got %v, want %v", c.op, c.path, c.layout.Claims, got, c.want)
		}
	}
}

func TestLockedOut(t *testing.T) {
	for _, c := range []struct {
		name, script string
		want         bool
	}{
		{"giving up on a free lock", lockedOut, true},
		{"giving up on a held lock", queued + "2 timeout", false},
		{"giving up after a fault", held + "1 release; 1 ok; 2 acquire; 2 lose-request create; 2 timeout", false},
		{"a later acquire", lockedOut + "; 1 delete a-0; 3 acquire; 3 ok", false},
		{"a later crash", lockedOut + "; 2 acquire; 2 crash", false},
		{"a second last chance", lockedOut + "; 2 rest 12s; 2 acquire; 2 timeout-late", false},
	} {
		r := parse(t, c.script)
		s := NewState(r.Layout, Knowledge{})
		for _, e := range r.Events {
			s.Apply(e)
		}
		if got := s.LockedOut != nil; got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}

// The search may run out of patience before a lock's timeout, and the more patient replay after it.
func TestStallRecursAsTimeout(t *testing.T) {
	violation := func(script string) *Violation { return Judge(parse(t, script), Knowledge{}).Violation }
	stuck := violation(deadlocked + "1 stall")
	timedOut := violation(deadlocked + "1 idle 5s; " + oneGivesUp)
	if !stuck.RecursIn(timedOut) || !timedOut.RecursIn(stuck) {
		t.Errorf("%s and %s are taken for different violations", describe(stuck), describe(timedOut))
	}
	if refusal := violation("1 acquire; 1 timeout"); stuck.RecursIn(refusal) {
		t.Errorf("%s is taken for a stall", describe(refusal))
	}
}

func TestRetriesUsedUp(t *testing.T) {
	const (
		inAcquire = held + "2 acquire; 2 create b-1; 2 burst; 2 lose-request list; 2 connect; 2 lose-request list; 2 connect; "
		inRelease = held + "1 release; 1 burst; 1 lose-request delete; 1 lose-request delete; "
	)
	for _, c := range []struct {
		name, script string
		want         bool
	}{
		{"an acquire that fails", inAcquire + "2 error ConnectionLoss", true},
		{"an acquire that returns false", inAcquire + "2 timeout", true},
		{"an acquire that cleans up and fails", inAcquire + "2 delete b-1; 2 error ConnectionLoss", true},
		{"an acquire that succeeds", inAcquire + "1 release; 1 delete a-0; 1 ok; 2 list /l; 2 ok", false},
		{"an acquire that waits and times out", inAcquire + "2 list /l; 2 watch a-0; 2 delete b-1; 2 timeout", false},
		{"a release that fails", inRelease + "1 error ConnectionLoss", true},
		{"a release that hides its error", inRelease + "1 ok", true},
		{"a release that succeeds", inRelease + "1 delete a-0; 1 ok", false},
		{"an error in a later call", inRelease + "1 delete a-0; 1 ok; 1 acquire; 1 error closed", false},
		{"an error of another client", inRelease + "2 acquire; 2 lose-request create; 2 error ConnectionLoss", false},
	} {
		if got := Judge(parse(t, c.script), Knowledge{}).RetriesUsedUp; got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}

func conclude(records []*Record) (described []string) {
	for _, f := range Findings(records, Learn(Knowledge{}, records...)) {
		described = append(described, describe(f.Violation))
	}
	return described
}

func TestRecordsAreJudgedTogether(t *testing.T) {
	const (
		byNameAfterCrash   = "3 crash; " + byName
		thirdEnters        = third + "2 crash; 2 loses b-1; 3 notify; 3 ok"
		looksAgain         = third + "2 crash; 2 loses b-1; 3 notify; 3 list /l"
		findsNoPredecessor = queued + "3 acquire; 3 create c-2; 3 list /l; 2 crash; 2 loses b-1; 3 watch b-1; 3 ok"
	)
	for _, c := range []struct {
		name          string
		scripts, want []string
	}{
		{"a call that can succeed when woken", []string{wokenGivesUp, handover}, nil},
		{"a deadline that passes just after a notification", []string{wokenFails, pastDeadline}, nil},
		{"a deadline that a delay has used up", []string{delayedWait, delayedStart, pastDeadline}, nil},
		{"a lock with a deadline that fails without a wait or a delay",
			[]string{"1 acquire; 1 create a-0; 1 idle 3s; 1 error-late broken", pastDeadline}, []string{"error error 0 [error]"}},
		{"a lock with a deadline that fails on a deleted znode during a delay",
			[]string{third + "3 delayed 2500ms; 2 delete b-1; 3 get b-1; 3 delete c-2; 3 error-late NoNode", pastDeadline},
			[]string{"error vanished-child 0 [error child-vanished]"}},
		{"a lock that sleeps", []string{neverLooks, wakesUp}, nil},
		{"a lock that sleeps, and polls a free lock", []string{pollsOn, wakesUp}, []string{"availability gives-up 0 [gave-up-in-stall]"}},
		{"a waiter that succeeds only because its rival gives up",
			[]string{neverLooks, bothQueue + "1 idle 3s; 1 delete a-0; 2 list /l; 2 ok"}, []string{"availability gives-up 0 [gave-up-in-stall]"}},
		{"a deadlock with and without a timeout", []string{deadlocked + "1 stall", deadlocked + "1 idle 3s; " + oneGivesUp},
			[]string{"progress stuck 0 [blocked]"}},
		{"names that matter", []string{byNameAfterCrash, byName}, []string{"exclusion sorted-by-name 0 [both]"}},
		{"names that do not matter", []string{byName, anyOrder}, []string{"exclusion two-holders 0 [both]"}},
		{"a lock that looks again, and times out as its predecessor leaves", []string{thirdEnters, looksAgain},
			[]string{"exclusion two-holders 1 [both]"}},
		{"a lock that looks again, unless its predecessor is already gone", []string{findsNoPredecessor, looksAgain},
			[]string{"exclusion no-recheck 1 [unchecked both]"}},
		{"the worst comes first", []string{"1 acquire; 1 error KeyError", released + "2 notify; 1 stall", queued + "1 hold; 2 ok"},
			[]string{"exclusion two-holders 64 [unnotified both]", "progress lost-wakeup 0 [blocked ignored]", "error error 0 [error]"}},
		{"errors that differ in a name", []string{"1 acquire; 1 error no lock-1", "2 acquire; 2 error no lock-22"}, []string{"error error 0 [error]"}},
	} {
		var records []*Record
		for _, script := range c.scripts {
			records = append(records, parse(t, script))
		}
		if got := conclude(records); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestMayBeExcused(t *testing.T) {
	for script, want := range map[string]bool{wokenGivesUp: true, neverLooks: true, pollsOn: false, anyOrder: false} {
		if got := MayBeExcused(parse(t, script)); got != want {
			t.Errorf("got %t for %s", got, script)
		}
	}
}

func TestOrderOfRecordsDoesNotMatter(t *testing.T) {
	tier.Slow(t)
	var all []*Record
	for _, rule := range rules {
		all = append(all, parse(t, rule.script))
	}
	rng := rand.New(rand.NewPCG(1, 0))
	shuffle := func(records []*Record) {
		rng.Shuffle(len(records), func(i, j int) { records[i], records[j] = records[j], records[i] })
	}
	summarize := func(records []*Record) (findings []RecordedViolation, notes Notes) {
		known := Learn(Knowledge{}, records...)
		for _, r := range records {
			notes.Add(Judge(r, known).Notes)
		}
		return Findings(records, known), notes
	}
	for range tier.Sample(t, 60, tier.Range(1, 300), "orders") {
		shuffle(all)
		records := slices.Clone(all[:1+rng.IntN(len(all))])
		want, wantNotes := summarize(records)
		shuffle(records)
		if got, notes := summarize(records); !reflect.DeepEqual(got, want) || !reflect.DeepEqual(notes, wantNotes) {
			t.Fatalf("got %+v and %+v, but in another order %+v and %+v", got, notes, want, wantNotes)
		}
	}
}

func TestCallsThatLockstepHasCutShort(t *testing.T) {
	const lost = held + "1 release; 1 lose-request delete"
	held := Event{Kind: Failed, Queued: true, Silence: time.Second, Text: "no answer"}
	for _, c := range []struct {
		name, script string
		answer       Event
		want         bool
	}{
		{"its retry is held back", lost, held, true},
		{"its retry has only just been sent", lost, Event{Kind: Failed, Queued: true}, false},
		{"it has given up by itself", lost, Event{Kind: Failed, Silence: time.Second}, false},
		{"a late reply has used up its time", lost + "; 1 delayed 3s", Event{Kind: Failed, Text: "deadline exceeded"}, true},
		{"it fails for another reason", lost + "; 1 delayed 3s", Event{Kind: Failed, Text: "no node"}, false},
		{"it has had no fault", "1 acquire", held, false},
	} {
		r := parse(t, c.script)
		s := NewState(r.Layout, Knowledge{})
		for _, e := range r.Events {
			s.Apply(e)
		}
		if got := s.Clients[0].WasCutShort(c.answer); got != c.want {
			t.Errorf("%s: got %t, want %t", c.name, got, c.want)
		}
	}
}
