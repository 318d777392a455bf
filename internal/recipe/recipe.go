package recipe

import (
	"maps"
	"slices"
	"sync"

	"go.starlark.net/starlark"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/recipe/observe"
	"lockstep/internal/text/mistake"
	"lockstep/lock"
)

// Recipe is a compiled lock recipe: the code that one client runs to acquire and release a lock. Use [Recipe.New] to
// create a client's [Lock] from it.
type Recipe struct {
	Name    string // name of a built-in recipe, or else the file name
	Title   string
	On      Service
	Permits int      // number of permits; see Lock.SetMode
	InOrder bool     // the recipe claims FIFO fairness
	Faulty  bool     // the recipe is deliberately incorrect, for teaching
	Table   string   // database table definition, as it follows CREATE TABLE
	Sources []Source // the main file, followed by the files it loads

	globals     starlark.StringDict
	derived     *derived // nil in the zero value; see Recipe.cache
	overrides   string   // overridden constants; see Read
	sharingFrom *Recipe  // source of Permits and "share", or nil; see WithSharingOf

	features

	warnings []*mistake.Error // those that the source shows
	valueLog *valueLog        // shared with the recipe's copies; nil if it is instrumented, or built in and thus global

	analysis      *instrument.Analysis // nil unless the recipe is instrumented
	reached       []bool               // whether each statement of analysis.Statements has run
	widenLoops    bool
	ignoresDelays bool // a snapshot leaves the length of a pause to the Env; see [Abstraction]

	reportingLines []*observe.Line // nil unless the recipe reports its values; see WithValues
}

// features records the features that any of a recipe's files uses.
type features struct {
	usesSession   bool // a session built-in such as "state" is used
	startsTasks   bool // the built-in "background" is used
	needsPostgres bool // the SQL cannot have been written for SQLite; see module.needsPostgres
	setsFence     bool // my.fence is assigned
	setsPlaces    bool // the main file assigns "places"
	readsStat     bool // if false, watches omit their stat, which saves allocations and checker states
	dialect       dialectState
}

// IsLock reports whether the recipe defines an "acquire" function. Other recipes only provide functions for [Lock.Run].
func (r *Recipe) IsLock() bool { return r.globals["acquire"] != nil }

// RunnableFuncs returns the names of the functions that [Lock.Run] can call: those that take one parameter and are not
// entry points such as "acquire".
func (r *Recipe) RunnableFuncs() []string {
	return slices.DeleteFunc(r.globals.Keys(), func(name string) bool {
		f, ok := r.globals[name].(*starlark.Function)
		return !ok || f.NumParams() != 1 || isEntryPoint(name)
	})
}

// builtinRecipeNames lists the built-in recipes in teaching order.
var builtinRecipeNames = []string{"persistent", "herd", "children", "queue", "polling", "queue-unchecked", "queue-marked", "queue-reclaimed",
	"queue-asking", "queue-syncing", "fenced", "reentrant", "go-zookeeper", "queue-unseen", "queue-by-name", "queue-staying", "article", "readwrite", "readwrite-any", "readwrite-hasty", "semaphore", "multi", "multi-greedy",
	"redis", "redis-naive", "redis-wait", "redis-fenced", "redis-fenced-atomic", "redis-readwrite", "redisson", "redisson-late",
	"redis-tickets", "redis-tickets-atomic", "redis-takeover", "redis-takeover-atomic", "redlock",
	"redlock-unchecked", "redlock-abandoned", "table", "table-lease", "table-fenced",
	"table-connection"}

// Library is an [Open] function for the files of the built-in recipes.
func Library(file string) (string, error) {
	text, err := lock.Recipes.ReadFile("recipes/" + file)
	return string(text), err
}

// builtinRecipes maps the name of each built-in recipe to a function that reads it on first use.
var builtinRecipes = func() map[string]func() *Recipe {
	all := map[string]func() *Recipe{}
	for _, name := range builtinRecipeNames {
		all[name] = sync.OnceValue(func() *Recipe {
			r, err := Read(name+recipeExt, Library)
			if err != nil {
				panic(err)
			}
			r.Name = name
			r.valueLog = nil
			return r
		})
	}
	return all
}()

// Recipes returns the built-in recipes in teaching order.
func Recipes() []*Recipe {
	all := make([]*Recipe, len(builtinRecipeNames))
	for i, name := range builtinRecipeNames {
		all[i] = builtinRecipes[name]()
	}
	return all
}

// Names returns the names of the built-in recipes in teaching order.
func Names() []string { return slices.Clone(builtinRecipeNames) }

// Find returns the built-in recipe with the given name, and reports whether it exists.
func Find(name string) (*Recipe, bool) {
	if read := builtinRecipes[name]; read != nil {
		return read(), true
	}
	return nil, false
}

// Service identifies the kind of servers that store a lock.
type Service uint8

// The supported services.
const (
	ZooKeeper    Service = iota // a ZooKeeper server or ensemble
	Redis                       // a Redis master, which may have replicas
	RedisMasters                // several independent Redis masters
	Database                    // a SQL database
)

var serviceNames = [...]string{"ZooKeeper", "Redis", "independent Redis masters", "a database"}

// String returns the name of the service for use in a sentence.
func (s Service) String() string { return serviceNames[s] }

// serviceKeywords lists the values of a recipe's "service" constant, indexed by Service.
var serviceKeywords = []string{"zookeeper", "redis", "redis masters", "database"}

// WithSharingOf returns a copy of the recipe in which the "places" setting and the "share" function of another recipe
// determine which clients may hold the lock together. The recipe's own code still sees its own definitions.
func (r *Recipe) WithSharingOf(other *Recipe) (*Recipe, error) {
	c, err := r.reread(&reader{dialect: dialectState{implied: r.dialect.implied}})
	if err != nil {
		return nil, err
	}
	c.adoptSharing(other)
	return c, nil
}

func (r *Recipe) adoptSharing(from *Recipe) {
	r.sharingFrom, r.Permits, r.globals = from, from.Permits, maps.Clone(r.globals)
	r.globals["share"] = from.globals["share"]
	if !from.Defines("share") {
		delete(r.globals, "share")
	}
}
