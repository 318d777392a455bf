package client

import (
	"fmt"
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A requestTable interns requests, so that equal ones share a pointer.
type requestTable struct {
	byKey   map[string]internedRequest
	byValue map[any]internedRequest // saves formatting a key each time that a replay repeats a request
}

type internedRequest struct {
	request *store.Request
	key     string // describes the request in the key of a state
}

func newRequestTable() requestTable {
	return requestTable{byKey: map[string]internedRequest{}, byValue: map[any]internedRequest{}}
}

func (t requestTable) intern(r store.Request) internedRequest {
	value := comparableValue(r.ZK)
	if known, ok := t.byValue[value]; ok {
		return known
	}
	key := requestKey(r)
	known, ok := t.byKey[key]
	if !ok {
		known = internedRequest{new(r), key}
		t.byKey[key] = known
	}
	if value != nil {
		t.byValue[value] = known
	}
	return known
}

func requestKey(r store.Request) string {
	if r.ZK != nil { // the other fields are empty, and formatting them would take most of the time
		return fmt.Sprintf("%#v", r.ZK)
	}
	return fmt.Sprintf("%q %q %#v %v", r.Command, r.SQL, r.Values, r.Options)
}

// plainCreate is a [zk.CreateRequest] with the default ACL, in a form that can be compared.
type plainCreate struct {
	code       zk.Op
	path, data string
	hasData    bool
	mode       zk.Mode
	ttl        int64
}

// comparableValue returns a map key that identifies one of the requests that locks send most often, or else nil.
func comparableValue(r zk.Request) any {
	switch r := r.(type) {
	case *zk.DeleteRequest:
		return *r
	case *wire.ExistsRequest:
		return *r
	case *wire.GetDataRequest:
		return *r
	case *wire.GetChildrenRequest:
		return *r
	case *wire.SyncRequest:
		return *r
	case *zk.CreateRequest:
		if slices.Equal(r.ACL, zk.OpenACL) {
			return plainCreate{r.Code, r.Path, string(r.Data), r.Data != nil, r.Mode, r.TTL}
		}
	}
	return nil
}
