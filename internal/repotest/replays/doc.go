// Package replays tests the simulator against a real ZooKeeper. It confirms counterexamples, the wins of the challenges
// and random runs, and compares every reply. make replays tries all of them, and make test a sample.
//
// The only accepted difference is the order of children. The tests fail on any other, or if less than 95 % of the
// counterexamples that are not refused reproduce.
//
// A verdict has no outcome for these violations, so the tests look for them in the real run itself:
//
//   - An acquire makes too many requests.
//   - Only a timer wakes a waiter.
//   - An answer breaks its exercise's rule about znodes or permits.
//   - A background task fails.
package replays
