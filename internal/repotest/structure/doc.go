// Package layers tests the structural rules in docs/architecture.md. It is intended for Lockstep's own use.
package layers
