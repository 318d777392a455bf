// Package replays tests the simulator against a real ZooKeeper. It confirms counterexamples, the wins of the challenges
// and random runs, and compares every reply. make replays tries all of them, and make test a sample.
package replays
