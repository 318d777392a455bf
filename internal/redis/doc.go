// Package redis defines the Redis types and errors that simulated servers, real servers and recipes share.
//
// Recipes use only the [Client] interface, so they run unchanged on simulated and real servers.
package redis
