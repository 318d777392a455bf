package service

import (
	"iter"
	"regexp"
	"strconv"
	"time"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/recipe"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// Descriptor holds the names, defaults and constructors that are specific to a service.
type Descriptor struct {
	*servicetraits.Traits

	Root, Separator string     // the default lock is at Root, and a named lock at Root+Separator+name
	ReportedOps     []trace.Op // operations that a result lists even if their count is zero
	Simulator       string     // name of the browser simulator build that includes the service
	Playground      string     // web page that runs users' recipes for the service; "" for the default page
	Settings        []string   // keys under "world" in a scenario that apply to the service
	Assumptions     []string   // message keys of assumptions that verdicts state, unless the recipe is for SQLite

	Topology       Topology
	Servers        int           // the default number of servers
	RequestTimeout time.Duration // the default reply timeout

	ReservedNames              *regexp.Regexp // matches every name that a server can have
	standaloneName, namePrefix string         // the server's name if there is only one; otherwise names are namePrefix plus a number

	// Timing returns the timeouts in effect. Its second result is how long a run must stay idle to be sure that all of
	// the servers' timeouts have expired.
	Timing func(c *Config) (timing zk.Timing, quiet time.Duration)
	// populate adds the clients and then the servers to a world.
	populate func(d *Descriptor, w *sim.World, c *Config) error
}

// Topology describes how a service's servers relate to each other.
type Topology uint8

const (
	Standalone  Topology = iota // there is always exactly one server
	Quorum                      // the servers elect a leader and commit by majority
	Replicated                  // a master replicates asynchronously, and sentinels replace it
	Independent                 // the servers do not communicate
)

var descriptors = [...]*Descriptor{
	recipe.ZooKeeper:    zooKeeper,
	recipe.Redis:        newRedisDescriptor(Replicated, 1, defaultRequestTimeout, "lag", "sentinels", "down_after"),
	recipe.RedisMasters: newRedisDescriptor(Independent, 5, 50*time.Millisecond),
	recipe.Database:     database,
}

const defaultRequestTimeout = 3 * time.Second

// Of returns the descriptor of a service.
func Of(s recipe.Service) *Descriptor { return descriptors[s] }

// All iterates over the services in order.
func All() iter.Seq2[recipe.Service, *Descriptor] {
	return func(yield func(recipe.Service, *Descriptor) bool) {
		for i, d := range descriptors {
			if !yield(recipe.Service(i), d) {
				return
			}
		}
	}
}

// Path returns the znode, key or row of the lock with the given name. The empty name selects the default lock.
func (d *Descriptor) Path(name string) string {
	if name == "" {
		return d.Root
	}
	return d.Root + d.Separator + name
}

// ServerNames returns the names of the servers, followed by those of the sentinels.
func (d *Descriptor) ServerNames(servers, sentinels int) []string {
	if servers+sentinels == 1 || d.Topology == Standalone {
		return []string{d.standaloneName}
	}
	var names []string
	for i := range servers {
		names = append(names, d.namePrefix+strconv.Itoa(i+1))
	}
	for i := range sentinels {
		names = append(names, "s"+strconv.Itoa(i+1))
	}
	return names
}
