// Package remote controls an ensemble that was started by another process.
//
// The process that starts an ensemble owns it, and the servers stop when that process exits. The owner listens on a
// Unix socket in a directory private to the user. Each connection carries one request and one reply, both single lines
// of JSON. [List] and [Listen] remove stale sockets.
package remote
