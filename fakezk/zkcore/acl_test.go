package zkcore

import (
	"reflect"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func acl(perms zk.Perm, scheme, id string) zk.ACL {
	return zk.ACL{Perms: perms, Scheme: scheme, ID: id}
}

func TestRequiredPermissions(t *testing.T) {
	const none = zk.Perm(0)
	for _, c := range []struct {
		name string
		r    zk.Request
		on   string  // znode whose ACL is checked
		need zk.Perm // any one of these permissions suffices; 0 if none is needed
	}{
		{"create", create("/p/c/new", zk.Persistent), "/p/c", zk.PermCreate},
		{"delete", &zk.DeleteRequest{Path: "/p/c/d", Version: -1}, "/p/c", zk.PermDelete},
		{"getData", &wire.GetDataRequest{Path: "/p/c"}, "/p/c", zk.PermRead},
		{"getChildren", &wire.GetChildrenRequest{Path: "/p/c"}, "/p/c", zk.PermRead},
		{"getChildren2", &wire.GetChildrenRequest{Path: "/p/c", WantStat: true}, "/p/c", zk.PermRead},
		{"getAllChildrenNumber", &wire.ChildrenNumberRequest{Path: "/p/c"}, "/p/c", zk.PermRead},
		{"check", &zk.CheckRequest{Path: "/p/c", Version: -1}, "/p/c", zk.PermRead},
		{"setData", &zk.SetDataRequest{Path: "/p/c", Version: -1}, "/p/c", zk.PermWrite},
		{"setACL", &wire.SetACLRequest{Path: "/p/c", ACL: zk.OpenACL, Version: -1}, "/p/c", zk.PermAdmin},
		{"getACL", &wire.GetACLRequest{Path: "/p/c"}, "/p/c", zk.PermRead | zk.PermAdmin},
		{"exists", &wire.ExistsRequest{Path: "/p/c"}, "/p/c", none},
		{"sync", &wire.SyncRequest{Path: "/p/c"}, "/p/c", none},
	} {
		for perm := none; perm <= zk.PermAll; perm++ {
			b := newTestbed(t, Options{}, "A")
			for _, path := range []string{"/p", "/p/c", "/p/c/d"} {
				b.create("A", path, zk.Persistent)
			}
			// ACLs are not inherited: denying everything on the parent and the child has no effect.
			for _, path := range []string{"/p", "/p/c/d"} {
				b.must("A", &wire.SetACLRequest{Path: path, ACL: []zk.ACL{{Scheme: "world", ID: "anyone"}}, Version: -1})
			}
			b.must("A", &wire.SetACLRequest{Path: c.on, ACL: []zk.ACL{{Perms: perm, Scheme: "world", ID: "anyone"}}, Version: -1})
			want := zk.OK
			if c.need != none && perm&c.need == 0 {
				want = zk.ErrNoAuth
			}
			if _, err := b.request("A", c.r); err != want {
				t.Errorf("%s with permissions %05b: %v, want %v", c.name, perm, err, want)
			}
		}
	}
}

func TestACLMatchesIdentities(t *testing.T) {
	u, v := Digest("u:p"), Digest("v:q")
	auth := func(s string) zk.Request { return &wire.AuthRequest{Scheme: "digest", Auth: []byte(s)} }
	get := &wire.GetDataRequest{Path: "/x"}
	for _, c := range []struct {
		name string
		acl  zk.ACL
		auth []zk.Request
		ip   string
		want zk.Error
	}{
		{"digest", zk.ACL{Perms: zk.PermAll, Scheme: "digest", ID: u}, []zk.Request{auth("u:p")}, "", zk.OK},
		{"no digest", zk.ACL{Perms: zk.PermAll, Scheme: "digest", ID: u}, nil, "", zk.ErrNoAuth},
		{"another password", zk.ACL{Perms: zk.PermAll, Scheme: "digest", ID: u}, []zk.Request{auth("u:x")}, "", zk.ErrNoAuth},
		{"one of two", zk.ACL{Perms: zk.PermAll, Scheme: "digest", ID: v}, []zk.Request{auth("u:p"), auth("v:q")}, "", zk.OK},
		{"address", zk.ACL{Perms: zk.PermAll, Scheme: "ip", ID: "127.0.0.1"}, nil, "", zk.OK},
		{"another address", zk.ACL{Perms: zk.PermAll, Scheme: "ip", ID: "127.0.0.1"}, nil, "10.1.2.3", zk.ErrNoAuth},
		{"network", zk.ACL{Perms: zk.PermAll, Scheme: "ip", ID: "10.1.0.0/16"}, nil, "10.1.2.3", zk.OK},
		{"another network", zk.ACL{Perms: zk.PermAll, Scheme: "ip", ID: "10.1.0.0/16"}, nil, "10.2.2.3", zk.ErrNoAuth},
		{"any network", zk.ACL{Perms: zk.PermAll, Scheme: "ip", ID: "1.2.3.4/0"}, nil, "10.2.2.3", zk.OK},
		{"IPv6 address", zk.ACL{Perms: zk.PermAll, Scheme: "ip", ID: "1.2.3.4/0"}, nil, "::1", zk.ErrNoAuth},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newTestbed(t, Options{}, "A", "B")
			b.must("A", zk.NewCreate("/x", nil, zk.Persistent, []zk.ACL{c.acl}, 0))
			if c.ip != "" {
				b.core.SetAddress(b.id("B"), c.ip)
			}
			for _, r := range c.auth {
				b.must("B", r)
			}
			b.wantError("B", get, c.want)
			// Identities are lost on reconnect.
			b.reconnect("B")
			if len(c.auth) > 0 && c.want == zk.OK {
				b.wantError("B", get, zk.ErrNoAuth)
			}
		})
	}
}

func TestDigest(t *testing.T) {
	for in, want := range map[string]string{
		"u:p":       "u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=",
		"user:pass": "user:smGaoVKd/cQkjm7b88GyorAUz20=",
		"":          ":2jmj7l5rSw0yVb/vlWAYkK/YBwk=",
	} {
		if got := Digest(in); got != want {
			t.Errorf("%q: %s, want %s", in, got, want)
		}
	}
}

func TestFixACL(t *testing.T) {
	all := zk.PermAll
	u, v := Digest("u:p"), Digest("v:q")
	ids := []Identity{{"ip", "127.0.0.1"}, {"digest", u}, {"digest", v}}
	for _, c := range []struct {
		name string
		in   []zk.ACL
		want []zk.ACL // nil if the ACL is invalid
	}{
		{"null", nil, nil},
		{"empty", []zk.ACL{}, nil},
		{"open", zk.OpenACL, zk.OpenACL},
		{"no permissions", []zk.ACL{acl(0, "world", "anyone")}, []zk.ACL{acl(0, "world", "anyone")}},
		{"duplicates", []zk.ACL{acl(all, "world", "anyone"), acl(1, "world", "anyone"), acl(all, "world", "anyone")}, []zk.ACL{acl(all, "world", "anyone"), acl(1, "world", "anyone")}},
		{"world with another id", []zk.ACL{acl(all, "world", "me")}, nil},
		{"auth expands to own identities", []zk.ACL{acl(3, "auth", "")}, []zk.ACL{acl(3, "digest", u), acl(3, "digest", v)}},
		{"auth among others", []zk.ACL{acl(1, "world", "anyone"), acl(3, "auth", "ignored")}, []zk.ACL{acl(1, "world", "anyone"), acl(3, "digest", u), acl(3, "digest", v)}},
		{"unknown scheme", []zk.ACL{acl(all, "kerberos", "x")}, nil},
		{"super", []zk.ACL{acl(all, "super", "")}, nil},
		{"one invalid entry", []zk.ACL{acl(all, "world", "anyone"), acl(all, "digest", "x")}, nil},
		{"digest", []zk.ACL{acl(all, "digest", "u:h")}, []zk.ACL{acl(all, "digest", "u:h")}},
		{"digest without user", []zk.ACL{acl(all, "digest", ":h")}, []zk.ACL{acl(all, "digest", ":h")}},
		{"digest without hash", []zk.ACL{acl(all, "digest", "u:")}, nil},
		{"digest with three parts", []zk.ACL{acl(all, "digest", "u:h:x")}, nil},
		{"digest with an empty third part", []zk.ACL{acl(all, "digest", "u:h:")}, []zk.ACL{acl(all, "digest", "u:h:")}},
		{"empty digest", []zk.ACL{acl(all, "digest", "")}, nil},
		{"address", []zk.ACL{acl(all, "ip", "10.0.0.1")}, []zk.ACL{acl(all, "ip", "10.0.0.1")}},
		{"network", []zk.ACL{acl(all, "ip", "10.0.0.0/8")}, []zk.ACL{acl(all, "ip", "10.0.0.0/8")}},
		{"33 bits", []zk.ACL{acl(all, "ip", "10.0.0.0/33")}, nil},
		{"no bits", []zk.ACL{acl(all, "ip", "10.0.0.0/")}, nil},
		{"three numbers", []zk.ACL{acl(all, "ip", "10.0.0")}, nil},
		{"256", []zk.ACL{acl(all, "ip", "10.0.0.256")}, nil},
		{"IPv6", []zk.ACL{acl(all, "ip", "::1")}, nil},
	} {
		got, ok := fixACL(c.in, ids)
		if ok != (c.want != nil) || ok && !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %v %v, want %v", c.name, got, ok, c.want)
		}
	}
	if _, ok := fixACL([]zk.ACL{acl(all, "auth", "")}, ids[:1]); ok {
		t.Error("an auth ACL was accepted for a client with only an ip identity")
	}
}

func TestGetACL(t *testing.T) {
	b := newTestbed(t, Options{}, "A", "B")
	u := Digest("u:p")
	b.must("A", &wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")})
	b.must("A", zk.NewCreate("/x", nil, zk.Persistent, []zk.ACL{acl(zk.PermAll, "auth", ""), acl(zk.PermRead, "world", "anyone")}, 0))
	for name, want := range map[string]string{"A": u, "B": "u:x"} { // hashes are masked without admin permission
		reply := b.must(name, &wire.GetACLRequest{Path: "/x"}).(*wire.ACLReply)
		if !reflect.DeepEqual(reply.ACL, []zk.ACL{acl(zk.PermAll, "digest", want), acl(zk.PermRead, "world", "anyone")}) {
			t.Errorf("%s sees %v", name, reply.ACL)
		}
		if reply.Stat != b.stat("/x") {
			t.Errorf("%+v", reply.Stat)
		}
	}
	if got := b.must("A", &wire.GetACLRequest{Path: "/zookeeper/config"}).(*wire.ACLReply); !reflect.DeepEqual(got.ACL, zk.ReadOnlyACL) {
		t.Errorf("config has %v", got.ACL)
	}
}

func TestWhoAmI(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	check := func(want ...zk.ACL) {
		t.Helper()
		if got := b.must("A", &wire.WhoAmIRequest{}).(*wire.WhoAmIReply).IDs; !reflect.DeepEqual(got, want) {
			t.Errorf("%v, want %v", got, want)
		}
	}
	check(zk.ACL{Scheme: "ip", ID: "127.0.0.1"})
	b.must("A", &wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")})
	b.must("A", &wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")}) // duplicates are ignored
	b.must("A", &wire.AuthRequest{Scheme: "ip"})
	check(zk.ACL{Scheme: "ip", ID: "127.0.0.1"}, zk.ACL{Scheme: "digest", ID: "u"})
	b.wantError("A", &wire.AuthRequest{Scheme: "kerberos"}, zk.ErrAuthFailed)
}

// Closing a session deletes its ephemeral znodes regardless of their parents' ACLs.
func TestCloseSessionIgnoresACLs(t *testing.T) {
	b := newTestbed(t, Options{}, "A")
	b.create("A", "/p", zk.Persistent)
	b.create("A", "/p/e", zk.Ephemeral)
	b.must("A", &wire.SetACLRequest{Path: "/p", ACL: []zk.ACL{acl(zk.PermRead, "world", "anyone")}, Version: -1})
	b.wantError("A", &zk.DeleteRequest{Path: "/p/e", Version: -1}, zk.ErrNoAuth)
	b.must("A", &wire.CloseRequest{})
	if b.exists("/p/e") {
		t.Error("the ephemeral znode still exists")
	}
}
