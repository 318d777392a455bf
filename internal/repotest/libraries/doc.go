// Package libraries injects faults into the locks of unmodified client libraries and generates
// docs/libraries.md, which describes the method.
//
// Results depend on server state rather than timeouts: a client is stuck if it waits for a znode
// whose owner has no work left.
//
// Each library has an adapter in this directory. Libraries in other languages also have a driver
// program in testdata.
//
// The page's section on fencing tokens is not generated. TestFencingToken runs its code on a real
// server.
package libraries
