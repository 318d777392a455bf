// Package replays tests the simulator against a real ZooKeeper. It confirms counterexamples, the wins of the challenges
// and random runs, and compares every reply. make long SUITE=replays tries all of them, and make test a sample.
//
// The only accepted difference is the order of children. The tests fail on any other, or if less than 95 % of the
// counterexamples that are not refused reproduce.
//
// The package also tests the judge of traces against the checker. It saves each counterexample, on any service, and checks
// that "lockstep run" leads with the checker's violation. make long SUITE=headlines tries all of them.
package replays
