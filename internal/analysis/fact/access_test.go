package fact

import (
	"testing"

	"lockstep/internal/service/account"
	"lockstep/trace"
)

func TestAccessRepliesAreClassified(t *testing.T) {
	reply := func(kind trace.EventKind, write, rejected bool) trace.Event {
		verdict := account.Reply{Write: write, Refused: rejected}
		return trace.Event{Kind: kind, Msg: verdict.Describe()}
	}
	setData := func(err string) trace.Event {
		return trace.Event{Kind: trace.Send, Msg: trace.Msg{Class: trace.Reply, Op: trace.Set, Err: err}}
	}
	type classes struct{ rejectedAccess, rejectedWrite, acceptedWrite bool }
	for _, test := range []struct {
		name  string
		event trace.Event
		want  classes
	}{
		{"rejected write", reply(trace.Send, true, true), classes{rejectedAccess: true, rejectedWrite: true}},
		{"rejected read", reply(trace.Send, false, true), classes{rejectedAccess: true}},
		{"accepted write", reply(trace.Send, true, false), classes{acceptedWrite: true}},
		{"accepted read", reply(trace.Send, false, false), classes{}},
		{"arrival of a rejection", reply(trace.Recv, true, true), classes{}},
		{"loss of a rejection", reply(trace.Lost, true, true), classes{}},
		{"arrival of an acceptance", reply(trace.Recv, true, false), classes{}},
		{"failed write to a znode", setData("BadVersion"), classes{}},
		{"write to a znode", setData(""), classes{}},
	} {
		e := &test.event
		if got := (classes{IsRejectedAccess(e), IsRejectedWrite(e), IsAcceptedWrite(e)}); got != test.want {
			t.Errorf("%s: got %+v, want %+v", test.name, got, test.want)
		}
	}
}
