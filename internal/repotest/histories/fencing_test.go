package histories

import "sync"

// Fencing selects the accesses that carry the holder's fencing token. The register rejects such an access if it has
// seen a newer token.
type Fencing uint8

const (
	// Unfenced sends no tokens. A stale holder's write can overwrite later writes.
	Unfenced Fencing = iota
	// FencedWrites sends tokens with writes only. It can still lose increments: a stale holder may write between the
	// new holder's read and write, before the register has seen the new token.
	FencedWrites
	// Fenced sends tokens with reads and writes. The new holder's first access fences off the previous holder.
	Fenced
)

var fencingNames = [...]string{"unfenced", "fenced writes", "fenced"}

func (f Fencing) String() string { return fencingNames[f] }

// fencesReads reports whether reads carry a token.
func (f Fencing) fencesReads() bool { return f == Fenced }

// Register is an integer in a storage service. Its fencing tokens are the zxids that created the holders' znodes, which
// increase with each holder. Token 0 means no token.
type Register struct {
	// IgnoresTokens makes a faulty register that stores tokens but never rejects one.
	IgnoresTokens bool

	mu     sync.Mutex
	value  int
	newest int64
}

// admit records a token, or rejects it if it is older than the newest one and IgnoresTokens is not set. It always
// accepts token 0, and returns the newest token.
func (r *Register) admit(token int64) (newest int64, ok bool) {
	if token == 0 || token >= r.newest {
		r.newest = max(r.newest, token)
		return r.newest, true
	}
	if r.IgnoresTokens {
		r.newest = token
		return token, true
	}
	return r.newest, false
}

// Read returns the value and the newest token. It reports false if it rejects token.
func (r *Register) Read(token int64) (value int, newest int64, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	newest, ok = r.admit(token)
	return r.value, newest, ok
}

// Write sets the value and returns the newest token. It reports false, without writing, if it rejects token.
func (r *Register) Write(value int, token int64) (newest int64, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if newest, ok = r.admit(token); ok {
		r.value = value
	}
	return newest, ok
}
