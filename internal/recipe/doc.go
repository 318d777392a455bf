// Package recipe loads and runs lock recipes.
//
// A [Recipe] is a Starlark script of blocking calls that defines how one client acquires and releases a lock; see
// docs/recipes.md. [Find] returns a built-in recipe and [Read] loads one from a file. [Recipe.New] creates one client's
// [Lock]. A recipe reaches its servers through a client interface and everything else through [lock.Env], so the same recipe
// runs in the simulator, in the model checker and on real servers.
//
// Recipes are untrusted input. They are checked before they run, and their steps and memory are limited: each operation
// that can grow a value is rewritten into a call that charges for it first.
//
// # Running a recipe
//
// A recipe is blocking code, so that it reads like pseudocode. Watches, connection loss, timers and interrupts all go
// through one call, the Wait method of [lock.Env]. A client's background tasks switch only at blocking calls on every
// backend, so recipes need no mutexes.
//
// Before a recipe runs, check.go checks it statically, and bounds.go rewrites its syntax tree to limit computation and
// memory. Package internal/redis/lua limits Lua scripts in the same way. Finally, link.go resolves the built-ins and binds their
// constant arguments.
//
// [Recipe.WithValues] returns a copy that package internal/recipe/observe has rewritten to report each line that it runs.
// Notes need no run, because package internal/recipe/slips proves them from the source.
//
// Each client resumes a Starlark interpreter on its own stack, and a thousand such stacks do not fit in the L2 cache.
// The path of a request therefore reuses its requests and replies, and records a message's contents and source line
// only when they are needed. "make long SUITE=speed" measures that path.
//
// # Adding a built-in
//
//  1. Add its signature and function to the table in builtins.go, or for one service, to that in builtins_zookeeper.go,
//     builtins_redis.go or builtins_database.go. A Redis command needs only a row in builtins_redis_commands.go, if the
//     simulated server implements it.
//  2. A parameter's name determines its type. Add a new name to paramKinds in signature.go.
//  3. Use only the lock's Env and its server's client, so that the function runs on every backend. Call beforeBlocking
//     before a request.
//  4. If it keeps state between calls or returns a new type of value, encode that in snapshot.go. The model checker
//     treats clients with equal snapshots as equal.
//  5. Document its exact signature in docs/recipes.md or the service's page.
//  6. Test it in a recipe, and run this package's tests.
//
// Three lists are optional, and no test asks for an entry:
//
//   - Without an entry in the function builtin of internal/recipe/instrument/contents_calls.go, the model checker assumes
//     that the built-in observes every value, so it may visit more states.
//   - Without its result in internal/recipe/slips/kinds.go, no note marks a comparison of that result that cannot vary.
//   - Without an entry in internal/course/exercise/reference.go, the editor's help omits it.
package recipe
