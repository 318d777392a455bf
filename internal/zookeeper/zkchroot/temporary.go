package zkchroot

import (
	"crypto/rand"
	"errors"
	"fmt"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// NewRoot returns a root with a random name below parent. It does not create the znode.
func NewRoot(parent string) Root {
	var unique [8]byte
	rand.Read(unique[:])
	return Root(zk.Join(parent, fmt.Sprintf("lockstep-%x", unique)))
}

// Remove deletes the root, if it exists, and all its descendants. No other session may be writing to them.
func (c Root) Remove(s Session) error {
	if _, _, err := s.Do(&wire.SyncRequest{Path: string(c)}); err != nil {
		return err
	}
	return removeTree(s, string(c))
}

func removeTree(s Session, path string) error {
	err := removeChildren(s, path)
	if errors.Is(err, zk.ErrNoAuth) {
		// If this fails too, the znode can still be deleted as long as it is empty.
		s.Do(&wire.SetACLRequest{Path: path, ACL: zk.OpenACL, Version: zk.AnyVersion})
		err = removeChildren(s, path)
	}
	_, _, deleteErr := s.Do(&zk.DeleteRequest{Path: path, Version: zk.AnyVersion})
	switch {
	case deleteErr == nil, errors.Is(deleteErr, zk.ErrNoNode):
		return nil
	case err != nil: // it explains why the znode is not empty
		return err
	}
	return deleteErr
}

func removeChildren(s Session, path string) error {
	_, reply, err := s.Do(&wire.GetChildrenRequest{Path: path})
	if err != nil {
		return err
	}
	for _, child := range reply.(*wire.ChildrenReply).Children {
		if err := removeTree(s, zk.Join(path, child)); err != nil {
			return err
		}
	}
	return nil
}
