package locktest_test

import (
	"errors"
	"slices"
	"strings"
	"time"

	"lockstep/lock"
	"lockstep/zk"
)

// A mistake is one way in which a flawedQueue differs from a correct lock.
type mistake string

const (
	noMistake        mistake = ""
	watchesItself    mistake = "watches its own znode"
	watchesName      mistake = "watches a name instead of a path"
	listsOnce        mistake = "does not list again after a wakeup"
	ignoresMissing   mistake = "ignores that exists found nothing"
	persistent       mistake = "creates a persistent znode"
	sortsByName      mistake = "sorts by name with a prefix"
	dereferencesNil  mistake = "dereferences nil"
	neverDeletes     mistake = "never deletes its znode"
	createsAgain     mistake = "creates again after a lost reply"
	givesUp          mistake = "does not retry after a lost reply"
	entersOnExpiry   mistake = "enters after its expiry"
	spinsOnExpiry    mistake = "retries at once after its expiry"
	pollsOnExpiry    mistake = "retries forever after its expiry"
	returnsError     mistake = "returns an error"
	startsLate       mistake = "pauses before its first request"
	keepsName        mistake = "keeps its name for the second round"
	blocksOnChannel  mistake = "blocks on a channel"
	sleepsInRealTime mistake = "calls time.Sleep"
)

// A flawedQueue is a queue lock with at most one mistake. Its znodes have no unique prefix, so it recognizes its own by the owner.
type flawedQueue struct {
	mistake mistake
	env     lock.Env
	client  zk.Client
	path    string
	own     string
	missing *string
}

func queueThat(m mistake) func(lock.Env, zk.Client, string) *flawedQueue {
	return func(env lock.Env, client zk.Client, path string) *flawedQueue {
		return &flawedQueue{mistake: m, env: env, client: client, path: path}
	}
}

func (q *flawedQueue) Acquire() error {
	switch {
	case q.mistake == returnsError:
		return errors.New("out of luck\x1b\nsecond line")
	case q.mistake == keepsName && q.own != "":
		return nil
	case q.mistake == startsLate:
		q.env.Wait(q.env.After(100 * time.Millisecond))
	}
	created, err := q.create()
	for errors.Is(err, zk.ErrConnectionLoss) && q.mistake != givesUp {
		created, err = q.findOrCreate()
	}
	if err != nil {
		return err
	}
	q.own = zk.Base(created)
	for {
		switch err := retry(q.awaitTurn); {
		case err == nil, q.mistake == entersOnExpiry:
			return nil
		case q.mistake == pollsOnExpiry:
			q.env.Wait(q.env.Pause(time.Second))
		case q.mistake != spinsOnExpiry:
			return err
		}
	}
}

func (q *flawedQueue) create() (string, error) {
	prefix, mode := "n-", zk.EphemeralSequential
	switch q.mistake {
	case sortsByName:
		prefix = q.env.Unique() + "-"
	case persistent:
		mode = zk.PersistentSequential
	}
	return q.client.Create(zk.Join(q.path, prefix), nil, mode)
}

func (q *flawedQueue) findOrCreate() (string, error) {
	if q.mistake == createsAgain {
		return q.create()
	}
	if err := q.client.Sync(q.path); err != nil {
		return "", err
	}
	names, err := q.client.Children(q.path)
	if err != nil {
		return "", err
	}
	for _, name := range names {
		stat, exists, err := q.client.Exists(zk.Join(q.path, name))
		if err != nil || exists && stat.EphemeralOwner == q.client.Session() {
			return zk.Join(q.path, name), err
		}
	}
	return q.create()
}

func (q *flawedQueue) awaitTurn() error {
	for {
		names, err := q.client.Children(q.path)
		if err != nil {
			return err
		}
		slices.SortFunc(names, strings.Compare)
		place := slices.Index(names, q.own)
		if place == 0 {
			return nil
		}
		watched := names[place-1]
		switch q.mistake {
		case watchesItself:
			watched = q.own
		case dereferencesNil:
			watched = *q.missing
		case blocksOnChannel:
			<-make(chan struct{})
		case sleepsInRealTime:
			time.Sleep(time.Hour)
		}
		if q.mistake != watchesName {
			watched = zk.Join(q.path, watched)
		}
		_, exists, watch, err := q.client.ExistsW(watched)
		if err != nil {
			return err
		}
		if exists || q.mistake == ignoresMissing {
			q.env.Wait(watch)
		}
		if q.mistake == listsOnce {
			return nil
		}
	}
}

func (q *flawedQueue) Release() error {
	if q.mistake == neverDeletes {
		return nil
	}
	return (&Queue{client: q.client, path: q.path, own: q.own}).Release()
}

// A herdLock is a correct lock in one znode, for which all waiters compete. It watches that znode, or else polls at an interval.
type herdLock struct {
	env      lock.Env
	client   zk.Client
	path     string
	interval time.Duration
}

func herdThatPolls(interval time.Duration) func(lock.Env, zk.Client, string) *herdLock {
	return func(env lock.Env, client zk.Client, path string) *herdLock {
		return &herdLock{env, client, zk.Join(path, "holder"), interval}
	}
}

var newHerd = herdThatPolls(0)

func (h *herdLock) Acquire() error {
	return retry(func() error {
		for {
			if _, err := h.client.Create(h.path, nil, zk.Ephemeral); !errors.Is(err, zk.ErrNodeExists) {
				return err
			}
			stat, exists, watch, err := h.client.ExistsW(h.path)
			switch {
			case err != nil, exists && stat.EphemeralOwner == h.client.Session():
				return err
			case h.interval > 0:
				h.env.Wait(h.env.Pause(h.interval))
			case exists:
				h.env.Wait(watch)
			}
		}
	})
}

func (h *herdLock) Release() error {
	return retry(func() error {
		if err := h.client.Sync(h.path); err != nil {
			return err
		}
		stat, exists, err := h.client.Exists(h.path)
		if err != nil || !exists || stat.EphemeralOwner != h.client.Session() {
			return err
		}
		return h.client.Delete(h.path, zk.AnyVersion)
	})
}
