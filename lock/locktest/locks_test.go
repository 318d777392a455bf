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
	noMistake            mistake = ""
	watchesItself        mistake = "watches its own znode"
	watchesName          mistake = "watches a name instead of a path"
	listsOnce            mistake = "does not list again after a wakeup"
	ignoresMissing       mistake = "ignores that exists found nothing"
	persistent           mistake = "creates a persistent znode"
	sortsByName          mistake = "sorts by name with a prefix"
	dereferencesNil      mistake = "dereferences nil"
	neverDeletes         mistake = "never deletes its znode"
	createsAgain         mistake = "creates again after a lost reply"
	givesUp              mistake = "does not retry after a lost reply"
	entersOnExpiry       mistake = "enters after its expiry"
	spinsOnExpiry        mistake = "retries at once after its expiry"
	pollsOnExpiry        mistake = "retries forever after its expiry"
	returnsError         mistake = "returns an error"
	startsLate           mistake = "pauses before its first request"
	keepsName            mistake = "keeps its name for the second round"
	blocksOnChannel      mistake = "blocks on a channel"
	sleepsInRealTime     mistake = "calls time.Sleep"
	deletesOnce          mistake = "does not repeat its delete"
	staysHeld            mistake = "counts as held after a failed release"
	failsOnFreeLock      mistake = "returns the error of its create if the lock was free"
	cleansUpOnce         mistake = "does not repeat the delete after its deadline"
	usesGoStatement      mistake = "calls its client from a go statement"
	addsZnodes           mistake = "adds a znode on each try"
	pollsItself          mistake = "polls its own znode every millisecond"
	usesTTL              mistake = "creates a TTL znode"
	takesMissingForFirst mistake = "takes a missing znode of its own for the first place"

	hasDeadline mistake = "gives up after 5 s" // which is no mistake
)

// A flawedQueue is a queue lock with at most one mistake. Its znodes have no unique prefix, so it recognizes its own by the owner.
type flawedQueue struct {
	mistake  mistake
	env      lock.Env
	client   zk.Client
	path     string
	own      string
	missing  *string
	deadline zk.Source // or nil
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
	case q.mistake == staysHeld && q.own != "":
		return errors.New("already held")
	case q.mistake == startsLate:
		q.env.Wait(q.env.After(100 * time.Millisecond))
	case q.mistake == usesGoStatement:
		done := make(chan error)
		go func() { done <- q.client.Sync(q.path) }()
		<-done
	case q.mistake == usesTTL:
		if err := retry(q.createLease); err != nil && !errors.Is(err, zk.ErrNodeExists) {
			return err
		}
	}
	if q.mistake == hasDeadline || q.mistake == cleansUpOnce {
		q.deadline = q.env.After(5 * time.Second)
	}
	wasFree := q.mistake == failsOnFreeLock && q.isFree()
	created, err := q.create()
	if err != nil && wasFree {
		return err
	}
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
		case err == errGaveUp && q.mistake == cleansUpOnce:
			return errors.Join(err, q.deleteOwn())
		case err == errGaveUp:
			return errors.Join(err, q.Release())
		case q.mistake == pollsOnExpiry:
			q.env.Wait(q.env.Pause(time.Second))
		case q.mistake != spinsOnExpiry:
			q.own = ""
			return err
		}
	}
}

// errGaveUp has none of the words by which a timeout is recognized.
var errGaveUp = errors.New("the queue is too long")

func (q *flawedQueue) createLease() error {
	_, err := q.client.Create("/lease", nil, zk.PersistentTTL, zk.WithTTL(time.Minute.Milliseconds()))
	return err
}

func (q *flawedQueue) isFree() bool {
	names, err := q.client.Children(q.path)
	return err == nil && len(names) == 0
}

func (q *flawedQueue) deleteOwn() error {
	return q.client.Delete(zk.Join(q.path, q.own), zk.AnyVersion)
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
		if place < 0 && q.mistake != takesMissingForFirst {
			return errors.New("the znode was deleted")
		}
		if place <= 0 {
			return nil
		}
		watched := names[place-1]
		switch q.mistake {
		case watchesItself:
			watched = q.own
		case addsZnodes:
			created, err := q.create()
			if err != nil {
				return err
			}
			q.own = zk.Base(created)
			continue
		case pollsItself:
			for exists := true; exists && err == nil; q.env.Wait(q.env.After(time.Millisecond)) {
				_, exists, err = q.client.Exists(zk.Join(q.path, q.own))
			}
			return err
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
		mustWait := exists || q.mistake == ignoresMissing
		if mustWait && q.env.Wait(watch, q.deadline) != watch {
			return errGaveUp
		}
		if q.mistake == listsOnce {
			return nil
		}
	}
}

func (q *flawedQueue) Release() error {
	switch q.mistake {
	case neverDeletes:
		return nil
	case deletesOnce, staysHeld:
		err := q.deleteOwn()
		if err == nil {
			q.own = ""
		}
		return err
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
