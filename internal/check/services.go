package check

import (
	"lockstep/check/internal/client"
	"lockstep/check/internal/store"
	"lockstep/fakedb"
	"lockstep/fakeredis"
	"lockstep/fakezk"
	"lockstep/internal/service"
	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/zk"
)

// serviceModel holds the functions that adapt one lock service, such as ZooKeeper or Redis, to the checker.
type serviceModel struct {
	// newStore returns the server that the search explores.
	newStore func(recipe *lock.Recipe, setup *scenarios.Setup, o *Options) (*store.Model, error)
	// records returns the records that a simulated server holds.
	records func(server sim.Node, crashed bool) []store.Record
	// connect returns the service clients that a recipe uses during the search.
	connect func(client.Factory) lock.Place
}

var serviceModels = [...]serviceModel{
	lock.ZooKeeper: {
		newStore: func(recipe *lock.Recipe, setup *scenarios.Setup, o *Options) (*store.Model, error) {
			visible := visibleStat(recipe, o)
			visible.Offset = o.ranked
			sessions := o.Budget[Restart] + 1
			if setup.NewSession {
				sessions += o.Budget[Expiry]
			}
			return store.NewZooKeeper(zk.InitialTree(setup.Locks, setup.Tree), len(setup.Processes)*sessions, visible)
		},
		records: func(server sim.Node, _ bool) []store.Record {
			if s, standalone := server.(*fakezk.Server); standalone {
				return store.ZnodeRecords(s.Core())
			}
			return nil
		},
		connect: client.Factory.ZooKeeper,
	},
	lock.Redis:        redisModel,
	lock.RedisMasters: redisModel,
	lock.Database: {
		newStore: func(recipe *lock.Recipe, setup *scenarios.Setup, _ *Options) (*store.Model, error) {
			return store.NewDatabase(recipe.Table, recipe.Inlined(), setup.Redis.Lease)
		},
		records: func(server sim.Node, _ bool) []store.Record {
			return store.RowRecords(server.(*fakedb.Server).Engine())
		},
		connect: client.Factory.Database,
	},
}

var redisModel = serviceModel{
	newStore: func(_ *lock.Recipe, setup *scenarios.Setup, _ *Options) (*store.Model, error) {
		return store.NewRedis(setup.Redis.Lease), nil
	},
	records: func(server sim.Node, crashed bool) []store.Record {
		if s, ok := server.(*fakeredis.Server); ok && !crashed {
			return store.KeyRecords(s.Core())
		}
		return nil
	},
	connect: client.Factory.Redis,
}

func serviceOf(p *scenarios.Plan) *service.Descriptor { return service.Of(p.Recipe.On) }
