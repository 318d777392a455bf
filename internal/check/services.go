package check

import (
	"lockstep/fakezk"
	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/database/fakedb"
	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/redis/fakeredis"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/zk"
)

// serviceModel holds the functions that adapt one lock service, such as ZooKeeper or Redis, to the checker.
type serviceModel struct {
	// newStore returns the server that the search explores.
	newStore func(recipe *recipe.Recipe, setup *scenarios.Setup, o *Options) (*store.Model, error)
	// records returns the records that a simulated server holds.
	records func(server sim.Node, crashed bool) []store.Record
	// connect returns the service clients that a recipe uses during the search.
	connect func(client.Factory) locktarget.Target
}

var serviceModels = [...]serviceModel{
	recipe.ZooKeeper: {
		newStore: func(recipe *recipe.Recipe, setup *scenarios.Setup, o *Options) (*store.Model, error) {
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
	recipe.Redis:        redisModel,
	recipe.RedisMasters: redisModel,
	recipe.Database: {
		newStore: func(recipe *recipe.Recipe, setup *scenarios.Setup, _ *Options) (*store.Model, error) {
			return store.NewDatabase(recipe.Table, recipe.Inlined(), setup.Redis.Lease)
		},
		records: func(server sim.Node, _ bool) []store.Record {
			return store.RowRecords(server.(*fakedb.Server).Engine())
		},
		connect: client.Factory.Database,
	},
}

var redisModel = serviceModel{
	newStore: func(_ *recipe.Recipe, setup *scenarios.Setup, _ *Options) (*store.Model, error) {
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
