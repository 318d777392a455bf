// Package svg draws a scene as vector graphics. Pages build DOM nodes from a [Film], and [Write] produces a standalone
// file, so both have the same layout and style.
//
// Class names include the values of [scene.State] and [scene.EdgeKind]. Every part of a timer has the class "timed", so
// that a page can hide them.
//
// # Drawing
//
// ZooKeeper servers show their own copy of a znode if a run sets its data without taking a lock, or if a faulty link
// causes a stale read. After a write, a follower also shows whether it has acknowledged the proposal, and the leader
// counts the followers' acknowledgements. A value that no message of the run carries appears as its version.
//
// A deleted znode stays in the picture while a message in flight names it. A list of children that includes such a
// znode is labelled "stale reply". A client that acts on that list gets the same label.
//
// A list or set shows its first members. On independent Redis masters, each client's copies of a key are one box.
//
// The label of a travelling or lost message names its client if it stands nearer to another one.
//
// In a tree, a line that would cross another is omitted. Each znode still names its owner and watchers.
//
// [Lifelines] adds the strip of package lifeline below a scene. [ReleaseBars] draws the chart of package releasecost.
//
// # Animation
//
// [scene.Waves] selects the messages of a step to play, and [AddStep] draws each wave over the picture of its own
// moment.
//
// A step animates the messages about the lock and the account. If there are none, it animates those between servers or,
// failing that, those about sessions. Lost and blocked messages are animated regardless of their subject. Replies that only
// confirm a delete, a watch or a write are left out.
//
// Similar messages travel as one wave. If a step has more than six waves, it animates one round of the repeated
// exchange and then shows the result.
package svg
