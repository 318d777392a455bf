package conformance

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// This file defines the cases that sequences exclude, because the real server's response depends on timing or because
// they break the server. The package comment lists them.

// safeToSend reports whether a possibly corrupted request, as far as it can be decoded, modifies nothing outside the
// sequence's root and does not harm the real server.
func safeToSend(r request) bool {
	if r.corruption.kind == corruptNone || r.corruption.kind == corruptAppend {
		return true
	}
	body := r.encode(0, 0)
	if r.req.Op() == zk.OpAddWatch && bytes.HasPrefix(body[requestHeaderSize:], bigEndian(-1)) {
		return false // after a null path, the server can no longer close the connection
	}
	_, req, err := wire.DecodeRequest(body)
	if malformed, ok := errors.AsType[*wire.RequestError](err); ok && malformed.Err.Field == "ACL" && strings.HasPrefix(malformed.Err.Problem, "null") {
		return false // a real server may report another defect of the ACL first
	}
	if auth, ok := req.(*wire.AuthRequest); ok && !utf8.Valid(auth.Auth) {
		return false // the identity would not be reported back unchanged
	}
	return err != nil || staysUnderRoot(req)
}

func staysUnderRoot(r zk.Request) bool {
	path := rootPath
	switch r := r.(type) {
	case *zk.CreateRequest:
		path = r.Path
		if r.Mode.IsSequential() && path == rootPath {
			return false
		}
		if r.Code == zk.OpCreateTTL && r.TTL < 0 && !r.Mode.IsTTL() {
			return false // crashes the real server
		}
	case *zk.DeleteRequest:
		path = r.Path
	case *zk.SetDataRequest:
		path = r.Path
	case *wire.SetACLRequest:
		path = r.Path
	case *wire.MultiRequest:
		for _, op := range r.Ops {
			if u, ok := op.(*wire.UnknownRequest); ok && !bytes.HasPrefix(u.Body, bigEndian(-1)) {
				return false // an ACL with a null id; see racesWithNext
			}
			if !staysUnderRoot(op) {
				return false
			}
		}
	}
	return len(path) >= len(rootPath) && path[:len(rootPath)] == rootPath
}

// mayOvertake reports whether r may be answered before an earlier request.
func mayOvertake(r zk.Request, version zk.Version) bool {
	if r.Op() == zk.OpCheck {
		return version.ForbidsStandaloneCheck() // it is rejected at once, like any unknown opcode
	}
	return r.Op() == zk.OpAuth || r.Op() == zk.OpPing
}

// racesWithNext reports whether a request pipelined after r may be validated against the wrong state. After a setACL,
// that request may see the old ACL. After a multi that fails on a TTL mode without a TTL, it may see the multi's
// earlier operations.
func racesWithNext(r zk.Request) bool {
	if _, ok := r.(*wire.SetACLRequest); ok {
		return true
	}
	m, ok := r.(*wire.MultiRequest)
	return ok && slices.ContainsFunc(m.Ops, func(op zk.Request) bool {
		c, ok := op.(*zk.CreateRequest)
		return ok && c.Mode.IsTTL() && c.Code != zk.OpCreateTTL
	})
}

func isWrite(r request) bool {
	switch r.req.(type) {
	case *zk.CreateRequest, *zk.DeleteRequest, *zk.SetDataRequest, *wire.SetACLRequest, *zk.CheckRequest, *wire.MultiRequest:
		return true
	}
	return false
}
