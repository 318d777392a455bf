// Package zk defines [Client], a session with ZooKeeper. Packages fakezk and realzk both implement it, so code that uses a Client
// runs on simulated and real servers.
//
//	path, err := client.Create("/lock/n-", nil, zk.EphemeralSequential)
//
// # Entry points
//
//   - [Client] has the requests. They fail with an [Error], such as [ErrNodeExists], and those that end in W return a [Watch].
//   - [Join], [Parent], [Base] and [SequenceNumber] build and split paths.
//   - [Client.Multi] takes a list of [Request] values, such as one from [NewCreate].
//
// [Version], [TimeoutRange], [Timing] and [Znode] describe the servers of a run.
package zk
