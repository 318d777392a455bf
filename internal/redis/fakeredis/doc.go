// Package fakeredis simulates Redis masters, replicas, sentinels and clients.
//
// Package rdcore executes the commands. This package adds connections, persistence, replication and failover. As in
// Redis, a master acknowledges a write before any replica has it. Sentinels agree that a master is down, elect a leader
// and promote the most up-to-date replica. Each server has its own wall clock, which can drift or jump.
package fakeredis
