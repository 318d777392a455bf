package zkclient

import (
	"fmt"
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A releaseNumber holds the major, minor and patch numbers of a release of ZooKeeper.
type releaseNumber [3]int

func (n releaseNumber) String() string { return fmt.Sprintf("%d.%d.%d", n[0], n[1], n[2]) }

// introducedIn holds the first release that has each operation, for those that ZooKeeper 3.4 lacks.
var introducedIn = map[zk.Op]releaseNumber{
	zk.OpCreate2:         {3, 5, 0},
	zk.OpCheckWatches:    {3, 5, 0},
	zk.OpRemoveWatches:   {3, 5, 0},
	zk.OpCreateContainer: {3, 5, 1},
	zk.OpCreateTTL:       {3, 5, 3},
	zk.OpMultiRead:       {3, 6, 0},
	zk.OpGetEphemerals:   {3, 6, 0},
	zk.OpChildrenNumber:  {3, 6, 0},
	zk.OpSetWatches2:     {3, 6, 0},
	zk.OpAddWatch:        {3, 6, 0},
	zk.OpWhoAmI:          {3, 7, 0},
}

// A Release is the version of the server at an address, as [Dialer.ServerVersion] returns it.
type Release struct{ Addr, Version string }

// Check returns a [*LimitError] if the server is known to be too old for a request.
func (r Release) Check(req zk.Request) error {
	if multi, ok := req.(*wire.MultiRequest); ok {
		for _, op := range multi.Ops {
			if err := r.Check(op); err != nil {
				return err
			}
		}
	}
	needed, isRecent := introducedIn[req.Op()]
	if !isRecent {
		return nil
	}
	var n releaseNumber
	_, err := fmt.Sscanf(r.Version, "ZooKeeper %d.%d.%d", &n[0], &n[1], &n[2])
	if err != nil || slices.Compare(n[:], needed[:]) >= 0 {
		return nil
	}
	return NewLimitError("", fmt.Sprintf("%s runs ZooKeeper %s, but the request %s needs ZooKeeper %s or later", r.Addr, n, req.Op(), needed))
}

// CheckReply returns a [*LimitError] if a reply shows that the server at addr lacks a feature that the request needs. It
// covers the servers that do not tell their version.
func CheckReply(addr string, req zk.Request, hdr wire.Header) error {
	needed, isRecent := introducedIn[req.Op()]
	isUnknownOp := hdr.Zxid == -1 // a server gives a zxid to each write that it knows, even if it fails
	switch {
	case hdr.Err != zk.ErrUnimplemented || !isRecent:
		return nil
	case req.Op() == zk.OpCreateTTL && !isUnknownOp:
		return NewLimitError(ExtendedTypesEnabled, fmt.Sprintf("%s has TTL znodes turned off, which is ZooKeeper's default; "+
			"set %s=true in zoo.cfg on every server, or use --on real", addr, ExtendedTypesEnabled))
	}
	return NewLimitError("", fmt.Sprintf("%s does not know the request %s, which needs ZooKeeper %s or later", addr, req.Op(), needed))
}
