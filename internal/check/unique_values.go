package check

import (
	"fmt"
	"strings"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
)

// Reduction: reused tokens.
//
// Invariant: unique() returns the client's lowest token that occurs nowhere in the server, in a client or in the
// arriving message. A loop that draws a token for each attempt therefore returns to an earlier state.
//
// Soundness: no copy of a reused token is left to compare it with, so every test for equality has the same result as
// with a new one.
//
// Weakens: a PASS does not cover a recipe that orders or parses its own tokens, or that keeps one only in a form that
// scan does not recognize, such as a hash.
//
// Tests: TestTokensInUseAreNotReused.

// tokenIndex finds the results of unique() that a state still contains; see client.Input.Tokens.
type tokenIndex struct {
	names []string

	// The results of scan. One map with keys of type any would be several times slower in a browser.
	inServer  map[*store.State]*tokenSets
	inClient  map[*client.State]*tokenSets
	inMessage map[*store.Message]*tokenSets
}

// tokenSets holds, for each client, the bit set of its tokens that occur in a text.
type tokenSets [MaxClients]uint64

func newTokenIndex(names []string) *tokenIndex {
	return &tokenIndex{names, map[*store.State]*tokenSets{}, map[*client.State]*tokenSets{}, map[*store.Message]*tokenSets{}}
}

func (t *tokenIndex) inUse(w *world, i int, arriving *store.Message) uint64 {
	used := scanOnce(t, t.inServer, w.server, func() string { return w.server.Key })[i]
	for k := range w.clients {
		c := w.clients[k].State
		used |= scanOnce(t, t.inClient, c, func() string { return c.Key })[i]
	}
	if arriving != nil {
		used |= scanOnce(t, t.inMessage, arriving, func() string { return fmt.Sprintf("%v %s", *arriving, arriving.ZK) })[i]
	}
	return used
}

func scanOnce[K comparable](t *tokenIndex, cache map[K]*tokenSets, key K, text func() string) *tokenSets {
	used := cache[key]
	if used == nil {
		used = t.scan(text())
		cache[key] = used
	}
	return used
}

func (t *tokenIndex) scan(text string) *tokenSets {
	used := new(tokenSets)
	lowered := strings.ToLower(text)
	for i, name := range t.names {
		for _, rest := range strings.Split(lowered, strings.ToLower(name)+"#")[1:] {
			// Unrelated digits may follow the token, so mark the one- and two-digit prefixes of the number as used.
			for k, n := 0, 0; k < min(2, len(rest)) && rest[k]-'0' < 10; k++ {
				n = 10*n + int(rest[k]-'0')
				used[i] |= 1 << n
			}
		}
	}
	return used
}
