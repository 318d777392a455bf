package zkchroot

import (
	"crypto/rand"
	"errors"
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// No request sets the sequence number of a znode's next child, but every child that is created advances it.
const (
	// MaxSequence is the largest preset sequence number. Reaching it takes a server about a second.
	MaxSequence = 10_000
	// stepsPerRequest keeps a multi request well below a server's limit of 1 MB.
	stepsPerRequest = 500
)

// A Session sends requests to a server. It returns an error of the server as a [zk.Error].
type Session interface {
	Do(zk.Request) (wire.Header, zk.Reply, error)
}

// A CreateError reports the znode that [Root.Create] could not create.
type CreateError struct {
	Path string // on the servers
	Err  error
}

func (e *CreateError) Error() string { return "creating " + e.Path + ": " + e.Err.Error() }
func (e *CreateError) Unwrap() error { return e.Err }

// Unreachable returns a znode of an initial tree whose preset sequence number [Root.Create] cannot reach.
func Unreachable(tree []zk.Znode) (z zk.Znode, found bool) {
	i := slices.IndexFunc(tree, func(z zk.Znode) bool {
		return z.Next > MaxSequence || z.Next != 0 && missingSteps(tree, z) < 0
	})
	if i < 0 {
		return zk.Znode{}, false
	}
	return tree[i], true
}

// missingSteps returns how far the sequence number of z is from its preset value once the tree exists.
func missingSteps(tree []zk.Znode, z zk.Znode) int {
	steps := int(z.Next)
	for _, other := range tree {
		if zk.Parent(other.Path) == z.Path {
			steps--
		}
	}
	return steps
}

// Create creates the root and a tree from [zk.InitialTree] beneath it. It ignores a sequence number that is
// [Unreachable]. It reports whether the root may exist, and so needs to be removed. Any error is a [*CreateError].
func (c Root) Create(s Session, tree []zk.Znode) (mayExist bool, err error) {
	for i, z := range slices.Concat([]zk.Znode{{Path: "/"}}, tree) {
		if _, _, err := s.Do(zk.NewCreate(c.Resolve(z.Path), z.Data, zk.Persistent, nil, 0)); err != nil {
			isRejected := errors.As(err, new(zk.Error)) // without a reply, the request may have succeeded
			return i > 0 || !isRejected, &CreateError{c.Resolve(z.Path), err}
		}
	}
	for _, z := range tree {
		if z.Next == 0 || z.Next > MaxSequence {
			continue
		}
		child := zk.Join(c.Resolve(z.Path), rand.Text())
		if err := createAndDelete(s, child, missingSteps(tree, z)); err != nil {
			return true, &CreateError{child, err}
		}
	}
	return true, nil
}

// AdvanceSequence adds steps to the sequence number of a znode's next child. It triggers the watches on the znode's children.
func (c Root) AdvanceSequence(s Session, path string, steps int) error {
	return createAndDelete(s, zk.Join(c.Resolve(path), rand.Text()), steps)
}

// createAndDelete creates a znode and deletes it again, a number of times.
func createAndDelete(s Session, path string, times int) error {
	pair := []zk.Request{zk.NewCreate(path, nil, zk.Persistent, nil, 0), &zk.DeleteRequest{Path: path, Version: zk.AnyVersion}}
	for ; times > 0; times -= stepsPerRequest {
		_, reply, err := s.Do(&wire.MultiRequest{Ops: slices.Repeat(pair, min(times, stepsPerRequest))})
		if err == nil {
			_, err = wire.MultiOutcome(reply.(*wire.MultiReply))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
