package fact

import (
	"strings"

	"lockstep/trace"
)

// LockPhrase returns the key of the story's message that refers to a lock, and the name that the message needs. A lock
// is named only if the run has several, and then by the last part of its path or key.
func LockPhrase(t *trace.Trace, lock string) (key, name string) {
	name = lock[strings.LastIndexAny(lock, "/:")+1:]
	if len(t.Permits) < 2 || name == "" {
		return "lock", ""
	}
	return "lock.named", name
}
