package wire

import (
	"reflect"
	"testing"

	"lockstep/zk"
)

// PathOf returns a pointer to the Path field of every request type that has one.
func TestPathOf(t *testing.T) {
	for _, r := range []zk.Request{
		&zk.CreateRequest{}, &zk.DeleteRequest{}, &ExistsRequest{}, &GetDataRequest{}, &GetChildrenRequest{}, &zk.SetDataRequest{},
		&GetACLRequest{}, &SetACLRequest{}, &SyncRequest{}, &zk.CheckRequest{}, &MultiRequest{}, &MultiReadRequest{},
		&AddWatchRequest{}, &RemoveWatchesRequest{}, &CheckWatchesRequest{}, &SetWatchesRequest{}, &AuthRequest{},
		&PingRequest{}, &CloseRequest{}, &GetEphemeralsRequest{}, &ChildrenNumberRequest{}, &WhoAmIRequest{}, &UnknownRequest{},
	} {
		var want *string
		if field := reflect.ValueOf(r).Elem().FieldByName("Path"); field.IsValid() {
			want = field.Addr().Interface().(*string)
		}
		if got := PathOf(r); got != want {
			t.Errorf("%T: %p, want %p", r, got, want)
		}
	}
}
