package cause

import "lockstep/internal/i18n"

// A Naming says whether a znode's name identifies its creator. That decides which fix is safe: a repeated delete is harmless
// in a queue, but with a shared name it can remove the next holder's znode.
type Naming uint8

// These are the namings.
const (
	UniqueName       Naming = iota // it has a sequence number that is used only once
	RecycledName                   // it is ephemeral, and its sequence number recurs if its parent is deleted and created again
	SharedName                     // it is ephemeral, and has no sequence number
	SharedPersistent               // it has neither a sequence number nor an ephemeralOwner
)

// Fix says in the display language how to correct the mistake in a lock with unique names. It returns "" if no test has
// confirmed any advice.
func (k Kind) Fix() string { return k.fix(messages.All(), UniqueName) }

// EnglishFixFor is like [Kind.Fix] for JSON, and for any naming.
func (k Kind) EnglishFixFor(n Naming) string { return k.fix(messages.English(), n) }

func (k Kind) fix(catalog i18n.Messages, n Naming) string {
	key := "fix." + string(k)
	shared := key + ".shared"
	needsEphemeral := catalog.Has(shared) || k == OwnAsRival || k == RepeatedDelete || k == MisreadOwner || k == UnhandledLoss
	isShared := n == SharedName || n == RecycledName && k.isFixedByDelete()
	switch {
	case !catalog.Has(key):
		return ""
	case n == SharedPersistent && needsEphemeral: // the advice would be to test an ephemeralOwner
		return ""
	case isShared && catalog.Has(shared):
		return catalog.T(shared)
	}
	return catalog.T(key)
}

// isFixedByDelete reports whether the fix adds a delete that may arrive when the client's znode is already gone.
func (k Kind) isFixedByDelete() bool { return k == LostCleanup || k == NoCleanup }
