// Package doccheck holds the tests that check the links, anchors, file names, make targets and glossary in the
// documentation. The README's commands are tested in cmd/lockstep. The package is intended for Lockstep's own use.
package doccheck
