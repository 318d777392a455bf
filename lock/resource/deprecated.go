package resource

import (
	"slices"

	"lockstep/sim"
)

// Deprecated: Use [InitialBalance].
const Opening = InitialBalance

// The declarations below support the cloning and fingerprinting of whole simulated worlds. Lockstep itself does not use these
// features, which are kept for compatibility.

// Clone returns an independent copy of the node.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (n *Node) Clone() sim.Node {
	c := *n
	c.conns = slices.Clone(n.conns)
	return &c
}

// Fingerprint writes the state of the node's account to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (n *Node) Fingerprint(h *sim.Hash) { n.account.Fingerprint(h) }

// Fingerprint writes the balance and the highest token to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (a *Account) Fingerprint(h *sim.Hash) {
	h.Int(a.balance)
	h.Int(a.maxToken)
}

// Fingerprint writes the access to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (a Access) Fingerprint(h *sim.Hash) {
	h.Bool(a.Write)
	h.Int(a.Sum)
	h.Int(a.Token)
}

// Fingerprint writes the reply to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (v Verdict) Fingerprint(h *sim.Hash) {
	v.Access.Fingerprint(h)
	h.Bool(v.Refused)
	h.Int(v.Holds)
}
