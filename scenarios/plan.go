package scenarios

import (
	"cmp"
	"time"

	"lockstep/fakeredis"
	"lockstep/lock"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// Plan is a scenario with its parameters bound: nothing is left to compute before it can
// run, in any world.
type Plan struct {
	Scenario  *Scenario
	Params    map[string]any // int, bool, string or time.Duration
	Text      string         // of the lesson, Markdown
	Lock      string         // what the scenario calls it: a recipe's name
	Recipe    *lock.Recipe   // what the lock is
	Locks     []string       // the names of several; one empty name if there is only one
	Processes []string       // in the order in which "next" starts them
	Servers   []string
	World     World
	Jobs      map[string][]Task // of processes that have their own; "" is what the others do: see Job
	Script    []Step
	Always    []Always
	Expect    []Expectation // checked when the run has ended
	Card      Card
	Mend      Mend
	Seed      uint64 // what chance decides with, unless the one who runs it says; 0: no matter

	searched bool // a search has made it: it is not what the scenario says
}

// Chosen are the values of parameters that are not the scenario's own, as people write them: "n=100".
func (p *Plan) Chosen() []string {
	var all []string
	for _, param := range p.Scenario.Params {
		if v := p.Params[param.Name]; v != param.Default {
			all = append(all, param.Name+"="+show(v))
		}
	}
	return all
}

// seed is what chance decides with: what is asked for, or the scenario says, or else 1.
func (p *Plan) seed(asked uint64) uint64 { return cmp.Or(asked, p.Seed, 1) }

// World is where a plan runs.
type World struct {
	Servers int
	Tick    time.Duration // whole milliseconds, as is Timeout
	Timeout time.Duration // session timeout that processes ask for
	Latency time.Duration // each way
	Jitter  time.Duration
	Tree    []zk.Znode // what is there from the beginning, besides the directories of the locks
	Redis   Redis
}

// Redis is what a world needs besides, where the lock lives on Redis. Its durations are whole milliseconds.
type Redis struct {
	Lease     time.Duration  // how long a lock lasts if nobody renews it
	Patience  time.Duration  // how long a process waits for a reply
	Disk      fakeredis.Disk // when the servers write to disk
	Lag       time.Duration  // how long a master keeps its writes before it sends them to replicas
	Drift     int            // by how many per cent the servers' clocks run too fast
	Sentinels int
	DownAfter time.Duration // for so long a master must have been silent before it is replaced
}

// StepKind is what a step does.
type StepKind uint8

const (
	Say     StepKind = iota // tell Text
	Start                   // let Targets begin
	Until                   // go on until Until holds
	Release                 // let Targets go on with their job: as a rule, they let go of the lock
	Repeat                  // Do, Count times over
	Wait                    // go on For a time
	Inject                  // Fault
	Predict                 // ask a Question
	Check                   // an Expectation, at this point of the run
	Take                    // let a step of the world happen that need not be the next: Pick

	Fire         // fire a timer of Pick.Node: the one named Text, or its own timer number Count
	Skip         // advance the clock by For, delaying everything that is due
	ExpireFormer // expire the sessions that Targets had before a restart
	Finish       // tell Text and end the run
)

var kindNames = [...]string{"say", "start", "until", "release", "repeat", "wait", "inject", "predict", "expect", "take",
	"fire", "skip", "expire former", "stop"}

func (k StepKind) String() string { return kindNames[k] }

// Words that stand for processes in a step's Targets or in the Node of its Fault.
const (
	AllProcesses = "all"    // all that have not been started
	NextProcess  = "next"   // the first that has not been started
	TheHolder    = "holder" // whoever holds at that moment
	// TheLeader is the server that leads at that moment. To restart, resume or heal it, the one that
	// led when it was last hit under this name.
	TheLeader = "leader"
	// AllServers are those that have the lock, one after the other.
	AllServers = "every server"
)

// Step is one line of a script. Its Kind says which of the other fields it uses.
type Step struct {
	Pos  Pos
	Kind StepKind
	Text string
	// Concludes: Text sums up what has happened, and answers what was asked.
	Concludes bool
	Targets   []string
	Until     Condition
	Count     int
	Do        []Step
	For       time.Duration
	Fault     fault.Fault
	Predict   *Question
	Check     *Expectation
	Pick      Pick
}
