// Package stored holds the tests that keep Lockstep compatible with its releases: saved runs, links, scenario and
// recipe files, the documented Go programs and JSON keys. The command line is checked in cmd/lockstep.
//
// The files in testdata were written by released builds. Add to them at a release; never regenerate them to make a test
// pass.
//
// README.md lists the releases and their baselines, and says how to record a release.
package stored
