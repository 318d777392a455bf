// Package redisclient implements [redis.Client] for a real Redis server.
//
// Commands are never retried, because a retried SET NX could find its own key and wrongly report that the lock is
// taken. Each client sends its commands on one connection at a time, because WAIT covers only that connection's writes.
// Subscriptions use separate connections.
package redisclient
