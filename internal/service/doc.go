// Package service describes the services that a lock can use: ZooKeeper, Redis and a SQL database.
//
// Code that depends on the service reads a field of its [Descriptor] instead of comparing [recipe.Service] values.
//
// A descriptor holds a service's simulated servers, names, defaults and settings. Its traits select a message variant
// and say, for example, whether clients have sessions or leases. Views get them from a trace with servicetraits.Of. A test in
// internal/repotest/structure rejects code that tests for a particular service.
//
// # Adding a service
//
// A new service needs a client interface, a server node, a descriptor and its own messages. It also needs an entry in
// three tables that the descriptor cannot import:
//
//   - the recipe built-ins in internal/recipe/builtins.go, because the simulated clients import package recipe;
//   - the models for the search in internal/check/services.go, which are private to the checker;
//   - the real servers in internal/backend, which the browser build must not include.
package service
