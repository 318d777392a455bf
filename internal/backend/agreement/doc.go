// Package agreement compares a simulated run with a run of the same plan on real servers. It implements `lockstep
// verify`.
//
// Requests and replies must match, and times must fall within the bounds that ZooKeeper's timing rules imply. The
// comparison ignores session IDs, zxids and the timing of heartbeats. For a lock that does not guarantee FIFO order, it
// also ignores which of the notified clients acquires the lock first.
//
// # Polling and renewals
//
// An operation counts as polled if a client sends the same request three times in one acquire without being notified.
//
// A timer sends the renewals of a lease, so their number depends on timing. The last renewal of a hold may come just
// before the release in one run, and be too late in the other. The comparison therefore allows a difference of one
// renewal for each hold on each server. Real timers also run late, so it allows a further fraction of the count: the
// tolerance divided by the renewal period.
//
// The first difference that is reported is never a renewal, a refused retry of a Redis command, or the time left on a
// lease.
//
// # Busy machines
//
// [Run] applies the tolerance of an idle machine, and has the real backend measure its stalls: the time for which
// Lockstep did not run, or waited for a server. Stalls may explain a time that misses its bounds by no more than their
// total. If that total exceeds the usual slack, they may also explain a failure, or any difference other than a time.
//
// A difference that stalls cannot explain is reported at once. Otherwise, if a fault was slow to inject, the plan is
// simulated again with the same wait. If the runs still differ, the real run is repeated, and after three such runs
// the comparison is inconclusive.
package agreement
