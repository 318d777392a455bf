// Package partjudge decides the outcome of one part of a script from the events of its run.
//
// Package internal/analysis/findings says what the lock did wrong. This package adds the part's premises, and the reasons.
//
// A result needs evidence. A lock survives a part only if the trace shows that the part's fault occurred as intended, and a
// failure belongs to that fault only if it came afterwards. Otherwise the outcome is [NotTested], with a [Reason].
//
// # What a part intends
//
// The intention is read from the part's steps. A part is not tested unless all of these are true:
//
//   - A client holds or releases the lock after the fault, and the part does not end while the lock is free and a
//     client waits.
//   - With "drop request" or "drop reply", a message is lost.
//   - With "drop reply" and "operation: create", the lost reply is for the lock's own znode.
//   - With "until: c1 holds" and then a fault, c1 still holds the lock at the fault.
//   - With a "cut" or "pause" of a holder that writes, "until: c2 holds" and then that holder's "release", it sends a
//     write after c2 has acquired the lock, or the "holds" of a recipe with fencing tokens stops that write.
//   - With "until: c2 waits" and then "until: c2 idle" while the holder stays, c2 is queued when its acquire times out.
package partjudge
