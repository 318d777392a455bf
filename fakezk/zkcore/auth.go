package zkcore

import (
	"cmp"
	"crypto/sha1"
	"encoding/base64"
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// An Identity is a principal of a connection (org.apache.zookeeper.data.Id): either its address, with scheme "ip", or
// an authenticated user, with scheme "digest".
type Identity struct{ Scheme, ID string }

// localIdentity is the identity of a connection until SetAddress is called.
var localIdentity = []Identity{{"ip", "127.0.0.1"}}

// SetAddress sets the client address of a session until its next Connect. The address is reported by whoAmI and matched
// against ACLs with scheme "ip". As on a real server, only IPv4 addresses can match.
func (c *Core) SetAddress(session int64, ip string) {
	if pos := c.sessions.find(session); pos != none {
		c.sessions.all[pos].ids = []Identity{{"ip", ip}}
	}
}

// authenticate adds an identity to a session's connection. If authentication fails, the caller must close the
// connection.
func (c *Core) authenticate(s *session, r *wire.AuthRequest) zk.Error {
	switch r.Scheme {
	case "ip": // every connection already has its address as an identity
	case "digest":
		if r.Auth == nil {
			return zk.ErrAuthFailed
		}
		s.ids = withIdentity(s.ids, Identity{"digest", cmp.Or(r.Digest, Digest(string(r.Auth)))})
	default:
		return zk.ErrAuthFailed
	}
	return zk.OK
}

// Digest returns the id that represents "user:password" in an ACL with scheme "digest".
func Digest(userPassword string) string {
	user, _, _ := strings.Cut(userPassword, ":")
	sum := sha1.Sum([]byte(userPassword))
	return user + ":" + base64.StdEncoding.EncodeToString(sum[:])
}

// withIdentity returns ids with id added, without modifying ids. The result is in the iteration order of a Java
// ConcurrentHashMap, as on a real server. Java resizes the map at twelve identities, so with that many the order within
// a bucket may differ from the real one.
func withIdentity(ids []Identity, id Identity) []Identity {
	if slices.Contains(ids, id) {
		return ids
	}
	ids = append(slices.Clip(ids), id)
	table := uint32(16)
	for 4*len(ids) >= 3*int(table) {
		table *= 2
	}
	slices.SortStableFunc(ids, func(a, b Identity) int {
		return int(a.hash()&(table-1)) - int(b.hash()&(table-1))
	})
	return ids
}

// hash returns the hash code that a Java hash table uses for id: the result of Id.hashCode, passed through spread.
func (id Identity) hash() uint32 {
	return spread(37*(37*17+javaHash(id.Scheme)) + javaHash(id.ID))
}

// whoAmI returns a reply that lists ids without their password hashes.
func whoAmI(ids []Identity) *wire.WhoAmIReply {
	reply := &wire.WhoAmIReply{IDs: make([]zk.ACL, len(ids))}
	for i, id := range ids {
		user := id.ID
		if id.Scheme == "digest" {
			user, _, _ = strings.Cut(user, ":")
		}
		reply.IDs[i] = zk.ACL{Scheme: id.Scheme, ID: user}
	}
	return reply
}
