package zk

// Perm is a set of permissions.
type Perm int32

const (
	PermRead   Perm = 1 << iota // allows getData, getChildren and check requests
	PermWrite                   // allows setData requests
	PermCreate                  // allows creating children
	PermDelete                  // allows deleting children
	PermAdmin                   // allows setACL requests
	PermAll    Perm = 0x1f
)

// An ACL is one entry of an access control list. It grants permissions to the clients that have the given identity. A
// znode's entries are not inherited by its children.
type ACL struct {
	Perms  Perm
	Scheme string // "world", "auth", "digest" or "ip"
	ID     string // for the "digest" scheme, user:base64(sha1(user:password))
}

// Common access control lists.
var (
	OpenACL     = []ACL{{PermAll, "world", "anyone"}}  // all permissions for everyone; the default for Create
	CreatorACL  = []ACL{{PermAll, "auth", ""}}         // all permissions for the identities of the creating session
	ReadOnlyACL = []ACL{{PermRead, "world", "anyone"}} // only read permission, for everyone
)
