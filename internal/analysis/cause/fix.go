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

// Fix returns the general advice for the mistake in the display language, or "" if there is none. It may not suit a given
// lock; a [Diagnosis] has the fix that does.
func (k Kind) Fix() string { return k.fix(messages.All(), UniqueName, 0) }

func (k Kind) fix(catalog i18n.Messages, n Naming, lock Locks) string {
	shared := string(k) + ".shared"
	_, hasShared := offers[shared]
	needsEphemeral := hasShared || k == OwnAsRival || k == RepeatedDelete || k == MisreadOwner || k == UnhandledLoss
	isShared := n == SharedName || n == RecycledName && k.isFixedByDelete()
	switch {
	case n == SharedPersistent && needsEphemeral: // the advice would be to test an ephemeralOwner
		return ""
	case isShared && hasShared:
		return offeredFix(catalog, shared, lock)
	}
	return offeredFix(catalog, string(k), lock)
}

// offeredFix returns the wording of a fix that is offered to every kind that the lock may be of, or "" if there is none.
func offeredFix(catalog i18n.Messages, name string, lock Locks) string {
	for _, wording := range []string{name, name + "." + lock.String()} {
		if suited, ok := offers[wording]; ok && suited.Contains(lock) {
			return catalog.T("fix." + wording)
		}
	}
	return ""
}

// isFixedByDelete reports whether the fix adds a delete that may arrive when the client's znode is already gone.
func (k Kind) isFixedByDelete() bool { return k == LostCleanup || k == NoCleanup }
