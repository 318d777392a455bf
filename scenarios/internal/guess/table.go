package guess

type entry struct {
	Hint
	guesses string // normalized, and separated by spaces
}

func word(right, guesses string) entry { return entry{Hint{Word: right}, guesses} }

func example(text, guesses string) entry { return entry{Hint{Example: text}, guesses} }

func elsewhere(to Place, text, guesses string) entry {
	return entry{Hint{Example: text, MovesTo: to}, guesses}
}

func setting(movesTo Place, key, value, guesses string) entry {
	return entry{Hint{Example: "world: {" + key + ": " + value + "}", MovesTo: movesTo, Setting: key}, guesses}
}

// table holds the entries of each place. If a guess has several, the likeliest comes first. An example before a
// word applies only if the value has the form of its slot.
var table = [...][]entry{
	Top: {
		word("title", "name scenario id label"),
		word("text", "description desc about intro doc docs comment notes"),
		word("goal", "objective purpose aim"),
		word("chapter", "category section group"),
		word("tags", "labels keywords"),
		word("source", "url urls link links references"),
		word("params", "parameters variables vars args inputs"),
		word("seed", "randomseed"),
		word("world", "config configuration settings options setup env environment cluster network"),
		word("lock", "recipe algorithm implementation type locktype mutex"),
		word("processes", "clients client nodes workers actors threads participants contenders users procs numclients clientcount n count"),
		word("job", "workload task tasks behavior behaviour"),
		word("script", "steps step actions events timeline sequence flow run scenario"),
		word("expect", "assert asserts assertion assertions expected expects expectation expectations check checks verify then results"),
		word("always", "invariant invariants properties safety"),
		example("job: {hold: <duration 2s>}", "jobs hold holdtime work"),
		example("job: {rounds: <count 2>}", "rounds iterations"),
		example("job: {give_up: <duration 5s>}", "giveup acquiretimeout locktimeout"),
		setting(Other, "timeout", "<duration 6s>", "timeout sessiontimeout"),
		setting(Other, "servers", "<count 3>", "servers server nodes ensemble replicas quorum"),
		setting(Other, "tick", "<duration 2s>", "tick ticktime"),
		setting(Other, "latency", "<duration 5ms>", "latency delay"),
		setting(Other, "jitter", "<duration 5ms>", "jitter"),
		setting(Other, "lease", "<duration 10s>", "lease ttl timeout sessiontimeout"),
		setting(Other, "timeout", "<duration 6s>", "lease ttl"),
		setting(Other, "tree", "<mapping {/config: data}>", "tree znodes"),
		example("lock: <lock redis>", "backend service store"),
		elsewhere(Step, "crash: <target c1>", "faults fault failures chaos nemesis crash kill"),
		elsewhere(Step, "start: <target all>", "start"),
		elsewhere(Step, "wait: <duration 10s>", "duration wait sleep"),
	},
	World: {
		word("servers", "nodes ensemble replicas size quorum instances"),
		word("timeout", "sessiontimeout session"),
		word("tick", "ticktime heartbeat"),
		word("latency", "delay networkdelay networklatency"),
		word("lease", "ttl expiry expire leasetime sessiontimeout"),
		word("timeout", "ttl expiry expire"),
		word("patience", "requesttimeout"),
		word("lag", "replicationlag replicationdelay"),
		word("disk", "persistence fsync appendfsync"),
		word("drift", "clockdrift skew clockskew"),
		word("tree", "znodes data"),
		elsewhere(Top, "processes: <clients 3>", "clients processes workers"),
		elsewhere(Top, "seed: <count 7>", "seed"),
	},
	Param: {
		word("default", "value initial"),
		word("about", "description desc help doc"),
		word("min", "minimum from"),
		word("max", "maximum to"),
		word("oneof", "choices options values enum"),
	},
	Job: {
		word("hold", "holdtime holdfor duration for time work sleep wait"),
		word("rounds", "repeat times iterations loops loop count"),
		word("give_up", "timeout within deadline acquiretimeout locktimeout waittimeout maxwait"),
		word("writes", "write"),
		setting(Top, "timeout", "<duration 6s>", "sessiontimeout"),
		setting(Top, "lease", "<duration 10s>", "lease ttl sessiontimeout"),
		setting(Top, "timeout", "<duration 6s>", "lease ttl"),
		elsewhere(Top, "job: <list [acquire, hold, release]>", "steps tasks actions do job script acquire release"),
		elsewhere(Step, "start: <target c1>", "start startat startafter delay"),
		elsewhere(Step, "crash: <target c1>", "crash crashat kill"),
	},
	Task: {
		word("acquire", "lock trylock tryacquire take get request enter"),
		word("release", "unlock free leave exit"),
		word("hold", "work criticalsection keep"),
		word("wait", "sleep delay pause idle"),
		word("repeat", "loop times rounds"),
		word("write", "update deposit increment"),
		word("run", "call"),
		word("delete", "remove rm"),
		elsewhere(Step, "crash: <target c1>", "crash kill die"),
	},
	Acquire: {
		word("within", "timeout giveup deadline wait for"),
		word("lock", "name key resource"),
		word("mode", "type kind"),
	},
	Hold: {
		word("for", "duration time"),
	},
	Step: {
		example("pause: <target c1>", "sleep"),
		word("start", "acquire lock request spawn launch begin connect join run"),
		word("release", "unlock free"),
		word("wait", "sleep advance tick elapse"),
		word("until", "waitfor waituntil await"),
		word("crash", "kill die fail terminate shutdown down"),
		word("restart", "recover revive reboot up"),
		word("pause", "freeze suspend hang stall gc gcpause"),
		word("resume", "unpause unfreeze thaw wake continue"),
		word("cut", "partition isolate split netsplit block"),
		word("heal", "reconnect unpartition rejoin restore repair unblock"),
		word("expire", "expiresession sessionexpire sessionexpiry sessionexpired killsession"),
		word("close", "closesession"),
		word("give up", "cancel abort abandon"),
		word("drop request", "drop lose"),
		word("drop reply", "dropresponse losereply"),
		word("say", "print echo log comment note narrate message"),
		word("expect", "assert check verify ensure require"),
		word("repeat", "loop times"),
		word("do", "steps then body"),
		word("stop", "end exit finish quit halt"),
		word("predict", "quiz"),
		example("say: <text c1 goes first>", "name title description text"),
		example("wait: <duration 2s>", "at after time for duration hold timeout"),
		{Hint{Example: "expire: <target c1>", Setting: "timeout"}, "timeout"}, // only sessions expire
		example("give up: <target c1>", "timeout"),
		example("delay: {node: <target c1>, by: <duration 50ms>}", "latency lag slow"),
		example("jump clock: {node: <target c1>, by: <duration 5s>}", "clock skew clockskew clockjump drift"),
		example("start: <target c1>", "action type op client process node who"),
		example("crash: <target c1>", "fault inject target"),
		example("predict: {ask: <text How many hold the lock>, answer: = max_holders}", "ask question"),
	},
	Fault: {
		word("node", "client process server target name who id"),
		word("from", "to peer and with"),
		word("by", "duration for latency amount time delay offset"),
		word("operation", "op request type"),
		elsewhere(Step, "wait: <duration 2s>", "at after for duration time"),
	},
	Question: {
		word("ask", "question prompt text"),
		word("choices", "options answers"),
		word("answer", "correct solution"),
		word("because", "explanation reason why"),
	},
	Lock: {
		word("queue", "zookeeper zk default mutex exclusive fair fifo sequential curator interprocessmutex kazoo"),
		word("herd", "simple naive basic ephemeral"),
		word("readwrite", "rw rwlock shared"),
		word("redis", "setnx"),
		word("table", "database db sql postgres postgresql mysql"),
	},
	Node: {
		word("all", "everyone everybody clients *"),
		word("everybody", "everyone all clients"),
		word("somebody", "someone anyone anybody any"),
		word("nobody", "noone none"),
		word("holder", "owner lockholder current"),
		word("leader", "master primary server zookeeper zk"),
		word("every server", "servers allservers"),
	},
	RunState: {
		word("settled", "stable quiet idle ready steady"),
		word("ended", "done end finished complete completed over"),
	},
	ClientState: {
		word("holds", "acquired acquires holding locked has owns"),
		word("waits", "waiting queued blocked"),
		word("done", "finished finishes completed released releases"),
		word("crashed", "dead dies killed down"),
	},
	Result: {
		word("holders", "owner owners lockholder"),
		word("waiting", "waiters queue"),
		word("acquired", "order acquisitions"),
		word("watch_events", "notifications wakeups watches"),
		word("duration_ms", "time elapsed"),
		word("violations == 0", "mutualexclusion mutex exclusion exclusive safe safety"),
		word("len(waiting) == 0", "nodeadlock progress liveness"),
	},
	ClientField: {
		word("holds", "haslock holdslock holding holder owner isholder locked owns acquired"),
		word("waits", "waiting queued blocked"),
		word("crashed", "dead killed down"),
		word("phase", "state status"),
	},
}
