package locktest_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/lock"
	"lockstep/lock/locktest"
	"lockstep/zk"
)

// This file has a queue lock in plain Go, and its tests. To run them on three real servers, replace Fake() with Ensemble(3).

func TestQueue(t *testing.T) {
	locktest.Test(t, locktest.Fake(), NewQueue)
}

func TestQueuePassesOnAfterPartition(t *testing.T) {
	locktest.Script(t, locktest.Fake(), NewQueue, func(r *locktest.Run) {
		r.Start("c1", "c2", "c3")
		r.Inject("cut c1")
		r.AwaitHolder("c2")
		if got := r.Counts().Notifications; got != 1 {
			t.Errorf("got %d notifications, want 1", got)
		}
	})
}

// A Queue is one client's handle on a fair lock. Each client creates a sequential znode, and the lowest number holds the lock.
type Queue struct {
	env    lock.Env
	client zk.Client
	path   string
	own    string // the name of the client's znode
}

func NewQueue(env lock.Env, client zk.Client, path string) *Queue {
	return &Queue{env: env, client: client, path: path}
}

func (q *Queue) Acquire() error {
	prefix := q.env.Unique() + "-" // identifies the znode if the reply to its create is lost
	created, err := q.client.Create(zk.Join(q.path, prefix), nil, zk.EphemeralSequential)
	for errors.Is(err, zk.ErrConnectionLoss) {
		created, err = q.findOrCreate(prefix)
	}
	if err != nil {
		return err
	}
	q.own = zk.Base(created)
	return retry(q.awaitTurn)
}

func (q *Queue) Release() error {
	err := retry(func() error { return q.client.Delete(zk.Join(q.path, q.own), zk.AnyVersion) })
	if errors.Is(err, zk.ErrNoNode) { // an attempt whose reply was lost has deleted it
		return nil
	}
	return err
}

// findOrCreate returns the path of the znode that has the prefix, and creates one if there is none.
func (q *Queue) findOrCreate(prefix string) (string, error) {
	if err := q.client.Sync(q.path); err != nil { // this server may not have applied the create yet
		return "", err
	}
	names, err := q.client.Children(q.path)
	if err != nil {
		return "", err
	}
	for _, name := range names {
		if strings.HasPrefix(name, prefix) {
			return zk.Join(q.path, name), nil
		}
	}
	return q.client.Create(zk.Join(q.path, prefix), nil, zk.EphemeralSequential)
}

// awaitTurn returns when the client's znode is the first in the queue.
func (q *Queue) awaitTurn() error {
	for {
		names, err := q.client.Children(q.path)
		if err != nil {
			return err
		}
		slices.SortFunc(names, func(a, b string) int { return strings.Compare(zk.SequenceNumber(a), zk.SequenceNumber(b)) })
		place := slices.Index(names, q.own)
		if place < 0 {
			return fmt.Errorf("%s was deleted", q.own)
		}
		if place == 0 {
			return nil
		}
		_, exists, watch, err := q.client.ExistsW(zk.Join(q.path, names[place-1]))
		if err != nil {
			return err
		}
		// In either case, list the queue again: the predecessor may have crashed without ever holding the lock.
		if exists {
			q.env.Wait(watch)
		}
	}
}

// retry repeats an operation for as long as it loses its connection.
func retry(operation func() error) error {
	for {
		if err := operation(); !errors.Is(err, zk.ErrConnectionLoss) {
			return err
		}
	}
}
