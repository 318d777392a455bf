package sweep

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// A statementCase is an experiment with a text that it must display and one that it must not.
type statementCase struct {
	name, lesson string
	step         int    // after which the fault is injected, or 0 for a parameter
	change       string // the fault, or "parameter=value"
	want, wrong  string
}

func checkStatements(t *testing.T, cases []statementCase) {
	for _, test := range cases {
		t.Run(test.name, func(t *testing.T) {
			x := experiment{lesson: test.lesson}
			var rec *scenarios.Recording
			var preview string
			if test.step == 0 {
				x.param, x.value, _ = strings.Cut(test.change, "=")
				rec = uitest.RecordEdition(t, test.lesson, 1, x.param, x.value)
			} else {
				faults := faultsAt(t, recordFirstEdition(t, test.lesson), test.step-1)
				want, err := fault.Read(test.change) // the menu's delay depends on the lesson's timeouts
				i := slices.IndexFunc(faults, func(x experiment) bool {
					return err == nil && x.fault.Move.Fault.Kind == want.Kind && x.fault.Move.Fault.Node == want.Node
				})
				if i < 0 {
					t.Fatalf("step %d does not offer %q", test.step, test.change)
				}
				x = faults[i]
				x.fault.Move.Fault, x.fault.Text = want, test.change
				rec, preview = x.run(t)
			}
			if text := reviewText(x, show(rec, preview)); !strings.Contains(text, test.want) || strings.Contains(text, test.wrong) {
				t.Errorf("want %q and not %q in:\n%s", test.want, test.wrong, text)
			}
		})
	}
}

// Each experiment once displayed a statement that its events did not support.
func TestMisleadingStatements(t *testing.T) {
	tier.Slow(t)
	checkStatements(t, []statementCase{
		{"expiry after an election", "minority", 4, "pause c2", "The election at 13.405 s started c2's 6 s timeout over", "last heard"},
		{"retry without an expiry", "missed-unlock", 4, "jump clock c2 by 10s", "c2 retries and sets the key", "lease runs out"},
		{"clock of a client without a key", "missed-unlock", 4, "jump clock c2 by 10s", "The server's clock is unaffected", "Its key"},
		{"slow reply", "controller-epoch", 0, "fixed=true", "c1 learns that its earlier request", "c1 holds the lock: its epoch"},
		{"reply overtaken by a fault", "redisson-twice", 6, "drop reply c1", "c1 receives the reply", "publishes a release message to c2"},
		{"outage is no deadlock", "redis-semaphore", 6, "crash redis", "redis is unavailable", "DEADLOCK"},
		{"own entry in a semaphore", "redis-semaphore", 0, "fixed=true", "each have a claim on it", "DEADLOCK"},
		{"abandoned attempt", "redlock-error", 1, "crash r1", "c1 has asked 1 of 5 masters", "each master in turn"},
		{"delay of some links", "redis-failover", 10, "delay s1 by 1s", "between s1 and r1, r2, s2 and s3", "to and from"},
		{"definition", "redlock-error", 0, "fixed=true", "SUMMARY: Definition: Keys left behind", "SUMMARY: Keys"},
		{"key on a minority", "redlock-slow", 6, "delay c1 by 0s", "1/5 masters, invalid. c1 has a claim on it", "owns it"},
		{"overlapping holders", "semaphore", 1, "close c2", "c4 acquires the lock. c3 releases the lock. c5 acquires", "c4 acquires and releases"},
		{"several locks", "multi-lock", 0, "fixed=true", "c1 and c3 hold locks", "hold the lock"},
		{"no lock", "barrier", 2, "expire c1", "its session has expired", "using the lock"},
		{"message lost in a pause", "gc-pause", 3, "jump clock c1 by 10s", "c1 resumes", "delivered in order"},
		{"no znodes to keep", "crash-ephemeral", 4, "drop request c3", "reconnects, and its session has not expired", "and znodes"},
		{"paused before any request", "queue", 3, "pause c2", "c2 had not finished acquiring a lock", "blocked waiting"},
		{"lost notification", "children", 10, "cut c3", "No running server has c3's watch on it", "is suspended"},
		{"paused watcher", "read-write", 4, "pause wim", "wim's write-2 blocks cat", "Notifying wim"},
		{"lost request", "watchdog", 13, "drop request c1", "A request from c1 to redis gets no reply", "does not respond"},
		{"heartbeat in flight", "failure-detector", 1, "close m", "w2's 6 s timeout will run out", "w2's session will expire at"},
		{"no znodes to delete", "failure-detector", 1, "close m", "m asks the server to close", "deletes its ephemeral znodes"},
		{"retries throughout a step", "redis-failover", 5, "cut s3", "B has retried without success", "once more"},
		{"deleted znode", "gone-before-watch", 0, "fixed=true", "lock-0 was deleted before c2 set this watch", "exist yet"},
		{"masters refuse for different reasons", "redlock-restart", 5, "jump clock r1 by 10s", "c1 releases the lock", "r1 and r3 had c2's key"},
		{"duration as the client sees it", "redlock-pause", 0, "fixed=true", "took 12.95 s", "12.85 s"},
		{"persistent znode", "kinds", 7, "expire c2", "/lock/settings: persistent. /lock/", "persistent. c1 owns it"},
		{"election without a quorum", "minority", 2, "pause zk3", "which needs a quorum", "and elect a new leader"},
		{"one release of two znodes", "downgrade", 0, "fixed=true", "w1 deletes read-2", "w1 releases the lock by deleting read-2"},
		{"nested release", "reentrant", 0, "fixed=true", "c1 releases one of its holds", "NARRATION: c1 starts to release the lock.\n"},
		{"release follows acquisition", "table", 0, "fixed=true", "c3 acquires the lock. c3 starts to release", "c3 now holds the lock."},
		{"ordinary round trip", "herd", 6, "close c2", "c1 learns that its earlier request", "only now"},
		{"key expires on access", "redis-read-write", 8, "jump clock redis by 10s", "cat tries to release the lock, but the key no longer exists", "belongs to cat"},
		{"confirmation in flight", "redlock-slow", 3, "pause r1", "confirmation from 4 of 5 masters so far. No reply has arrived from r5", "has set its key on 4"},
		{"release across steps", "redlock-slow", 3, "pause r1", "on none of the masters that respond", "on any master."},
		{"expiry deletes several znodes", "reentrant", 6, "cut c1", "deletes c1's lock-0 and lock-1", "c1's lock-0 and sends"},
		{"nested acquisition", "reentrant", 6, "cut c1", "c1 has not finished acquiring a lock", "not acquired it"},
		{"leftover key on one master", "redlock-pause", 7, "pause r2", "c2 on 1/5 masters. c2 has a claim on it", "owns it"},
		{"paused server", "kinds", 7, "pause zk", "zk is unavailable", "zk is down"},
		{"acquisition before the read", "controller-epoch", 12, "expire c1", "c1 acquired the lock after c2 did", "has since"},
		{"clients hang", "barrier", 1, "pause zk", "have not finished", "No client"},
		{"overdue lease on a paused server", "missed-unlock", 9, "pause redis", "Its time has run out", "expires in 0 ms"},
		{"overdue lease on a crashed server", "redis-delete", 3, "crash redis", "A's lease has run out, and redis is unavailable", "expires in 0 ms"},
		{"refusal in flight", "redis-stale-lock", 1, "restart A", "A is blocked by the key that it set earlier", "has set the key without a TTL"},
		{"own key on a minority", "redlock-error", 3, "crash r2", "c1 has retried without success", "retries but is blocked"},
		{"attempt still in progress", "redlock-slow", 2, "crash r5", "has confirmation from 4 of 5 masters so far", "took 5.009 s"},
		{"no time for the expiry", "controller-epoch", 2, "crash c1", "c1's 6 s timeout will run out", "expires at 8 s"},
		{"blocked before the outage", "foreign-child", 4, "crash zk", "c1 is waiting, and zk is unavailable", "cannot proceed"},
		{"notified client that does not wait", "all-standby", 0, "fixed=true", "c2 wakes up and tries again", "only one create can succeed"},
		{"reply to a request in flight", "barrier", 2, "drop reply c1", "set to drop the next reply", "sends another request"},
		{"znodes of both modes", "kinds", 4, "crash c1", "Its ephemeral znodes remain", "Its znode is persistent"},
		{"close deletes several znodes", "multi-lock", 4, "jump clock c1 by 10s", "deletes left/lock-0 and right/lock-1", "deletes left/lock-0."},
		{"close after a partition", "stale-read", 1, "close c1", "request to close its session now takes effect", "This fault comes from the script, not from you. c1"},
		{"pause without a session", "controller-epoch", 17, "pause c1", "It has no open session", "stops sending heartbeats"},
		{"write explained in an earlier step", "discovery", 0, "n=2", "c2 adds a child znode", "c2 creates the ephemeral znode c2:8080"},
		{"first hold", "missed-unlock", 0, "fixed=true", "a hold count of 1 for c2", "increments c2's hold count"},
		{"acquisition on a former master", "redis-failover", 4, "cut s1", "r2 has replaced it as the master. B thinks it holds the lock", "B does not know that it has lost"},
		{"deletion that causes a violation", "redis-stale-lock", 7, "drop reply C", "B deletes the key, although it belongs to C", "NARRATION: B sets the key"},
		{"too many holders of a semaphore", "redis-semaphore", 6, "delay B by 1s", "it has only 2 permits", "violates mutual exclusion"},
		{"abandoned request", "watchdog", 2, "pause redis", "A request from c2 to redis gets no reply", "c2 has sent a request to redis (SUB"},
		{"retry on a timer", "watchdog", 0, "lease=2m31.9s", "c2 is refused because c1 has the key, and waits", "increments"},
		{"request that arrives in the same step", "two-locks", 1, "jump clock zk by 10s", "c1 creates the sequential znode right/lock-1", "Nothing changes until"},
		{"links between independent masters", "redlock", 2, "delay r2 by 1s", "New messages between r2 and r1", "that r2 exchanges"},
		{"server that never answers", "children", 1, "pause zk", "c2 starts and tries to connect", "starts and connects"},
		{"reply about a deleted znode", "discovery", 2, "close c1", "c1 learns that its earlier request", "c1 creates the ephemeral"},
		{"expiry on a replica", "failover", 12, "cut r2", "lease expires on r3", "TTL of 58 s"},
		{"stale holder crashes", "gc-pause", 7, "crash c1", "c1 crashes.", "without releasing"},
		{"unchecked wakeup without a rival", "predecessor-died", 2, "pause c1", "c3 assumes that the notification means it holds the lock", "c1 has not released it"},
		{"partition is no deadlock", "redis-expire", 4, "cut c1", "partitioned", "DEADLOCK"},
		{"contact that a follower has not reported", "write", 6, "crash c3", "and a quorum has committed the expiry", "due to expire at 8 s"},
		{"holder loses its session in a nested acquire", "reentrant", 7, "expire c1", "its session has expired. It has lost the lock", "while it was trying to acquire"},
		{"reconnection within the step", "two-locks", 3, "drop reply c2", "c2 reconnects, and its session", "suspend its work"},
		{"reply to an explained release", "watchdog", 2, "drop reply c1", "and the reply is on its way", "has no subscribers"},
		{"znode deleted after the listing", "gone-before-watch", 2, "close c2", "c2's request to close its session now takes effect", "missing from the children"},
		{"same leader again", "leader-failover", 0, "tick=1m0s", "The servers elected a leader", "Another server took over"},
		{"running servers are partitioned", "minority", 5, "cut zk1", "a partition keeps them from forming a quorum", "form a quorum and can elect"},
		{"watch restored after the deletion", "leader-failover", 0, "servers=1", "c1 releases the lock by deleting lock-0", "deleting lock-0. No client is watching"},
		{"key extended by another reader", "redis-read-write", 3, "pause ann", "ann's lease expires on redis", "Unless renewed, ann's lease"},
		{"own key on one master", "redlock-error", 4, "pause r2", "c1 has retried without success", "10 s. c1 retries but is blocked"},
		{"holder that never had a majority", "redlock-slow", 3, "pause r3", "c2 does not know that its claim", "c2 does not know that it has lost"},
		{"exact TTL", "redis-lock", 0, "lease=37.95s", "after its TTL of 37.95 s", "TTL of 38 s"},
		{"crash after the expiry", "redis-lock", 0, "work=10m0s", "c2 crashes", "The crashed client's lock"},
		{"crash and restart in one step", "redlock-restart", 1, "drop request c1", "r3 crashes, which leaves 4 of 5", "leaves 5 of 5"},
		{"violation that the fault does not cause", "predecessor-died", 1, "cut c4", "thinks it holds (they also overlap without this fault)", "still thinks it holds it"},
		{"healed link to a crashed server", "stale-read", 15, "crash zk1", "The partition between zk1 and zk2 ends", "can reach each other"},
		{"retried release", "missed-unlock", 9, "drop request c2", "A request from c2 to redis gets no reply. c2 releases the lock", "c2 tries to release"},
		{"two disconnected holders", "two-locks", 6, "crash zk", "c1 and c2 still think", "c1 still thinks"},
		{"expiry before the acquisition", "redlock-error", 5, "cut r5", "after its TTL", "whether c1 is still working"},
		{"znode of a former session", "former-session", 3, "crash zk", "owner: c1's old session", "lock-c1-0: ephemeral. c1 owns it"},
		{"fencing rejects the real holder", "controller-epoch", 14, "expire c1", "rejects c2's fencing token", "c2 has lost the lock"},
		{"deletion before the watch", "gone-before-watch", 2, "delay c1 by 1s", "No client is watching", "has no connection"},
		{"agreement after the vote", "failover", 16, "pause r2", "r1 is promoted", "replica. A quorum of sentinels"},
		{"first in the queue but not notified", "leader-failover", 9, "pause zk3", "c5 and c6 each acquire", "lock-4: absent. c6 watches it"},
		{"delayed release", "redlock-restart", 3, "delay c1 by 1s", "no master replies in time", "remain until they expire"},
		{"leftover keys of a crashed client", "redlock-clock", 3, "crash c1", "c1's key on r1 and r2 expires", "available again"},
		{"overdue keys", "redlock-slow", 7, "pause c2", "0/5 masters, invalid", "Some of those keys"},
		{"hangup from before a restart", "minority", 4, "restart zk2", "c2 loses its connection", "so it disconnects c2"},
		{"hangup from before the leader's crash", "finale", 16, "crash zk3", "c2 loses its connection", "disconnects c2. zk1 and zk2 start"},
		{"release that never returns", "redis-read-write", 10, "pause redis", "wim has not finished releasing", "the outcome is the same"},
		{"sleep during an election", "write", 4, "crash zk3", "zk3: crashed", "c2 is waiting, and there is no working leader"},
		{"another master restarts in the step", "redlock-restart", 2, "crash r2", "r2 crashes", "leaves 4 of 5"},
		{"overdue keys of a failed attempt", "redlock-error", 5, "pause r2", "No holder", "c1's lease has run out"},
		{"unread notification", "children", 11, "pause c2", "Notifying c5", "Notifying c2 and c5"},
		{"clock of a sentinel", "redis-failover", 10, "jump clock s3 by 10s", "A sentinel stores no keys", "any key with a TTL"},
		{"attempt that reaches one master", "redlock-error", 1, "pause r1", "c1 has asked 1 of 5 masters", "each master in turn"},
		{"repeated failure", "crash-ephemeral", 3, "pause zk", "c3 stops with an error", "c3 also takes part"},
		{"partition from every server", "minority", 6, "cut c2", "separates c2 from zk1, zk2 and zk3", "from zk1 and zk2."},
		{"transaction on a crashed database", "table-connection", 4, "pause c2", "has crashed, which ends c1's transaction", "HEADLINE: c1 holds the lock.\nNARRATION: db crashes"},
		{"repeated release that does not finish", "semaphore", 5, "pause zk", "c2 and c3 start to release the lock", "c2 releases the lock."},
		{"paused rival", "all-standby", 7, "pause c1", "c2 wakes up and tries again", "only one create can succeed"},
	})
}
