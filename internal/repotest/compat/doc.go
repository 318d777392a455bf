// Package compat holds the tests that keep Lockstep compatible with its releases: saved runs, links, scenario and
// recipe files, exported Go names and JSON keys. The command line is checked in cmd/lockstep. The package is intended
// for Lockstep's own use.
//
// The files in testdata were written by released builds. Add to them at a release; never regenerate them to make a test
// pass.
//
// # Recording a release
//
// Give the release a directory in each baseline that CONTRIBUTING.md names, and list that in the tests. Copy into it
// the adapters, task files, traces, saved scenarios, course items and progress that the release writes, except for files
// that an earlier release has. Then run this command. It records the new names, links, answers and results, and never
// drops a released name or changes a recorded result.
//
//	go test ./internal/repotest/compat ./cmd/lockstep -run Released -release
package compat
