package check

import (
	"fmt"
	"strings"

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
	prefixes []string // of each client's tokens, in lower case

	// The results of scan. Every transition reads them, so those for states are indexed by the state's ID.
	inServer  []*tokenSets
	inClient  [MaxClients][]*tokenSets
	inMessage map[*store.Message]*tokenSets
}

// tokenSets holds, for each client, the bit set of its tokens that occur in a text.
type tokenSets [MaxClients]uint64

func newTokenIndex(names []string) *tokenIndex {
	t := &tokenIndex{inMessage: map[*store.Message]*tokenSets{}}
	for _, name := range names {
		t.prefixes = append(t.prefixes, strings.ToLower(name)+"#")
	}
	return t
}

func (t *tokenIndex) inUse(w *world, i int, arriving *store.Message) uint64 {
	used := t.inState(&t.inServer, w.server.ID, &w.server.Key)[i]
	for k := range w.clients {
		c := w.clients[k].State
		used |= t.inState(&t.inClient[k], c.ID, &c.Key)[i]
	}
	if arriving == nil {
		return used
	}
	inMessage := t.inMessage[arriving]
	if inMessage == nil {
		inMessage = t.scan(fmt.Sprintf("%v %s", *arriving, arriving.ZK))
		t.inMessage[arriving] = inMessage
	}
	return used | inMessage[i]
}

// inState returns the tokens in the key of a state, which it scans only once.
func (t *tokenIndex) inState(cache *[]*tokenSets, id uint32, key *string) *tokenSets {
	for int(id) >= len(*cache) {
		*cache = append(*cache, nil)
	}
	if (*cache)[id] == nil {
		(*cache)[id] = t.scan(*key)
	}
	return (*cache)[id]
}

func (t *tokenIndex) scan(text string) *tokenSets {
	used := new(tokenSets)
	if !strings.Contains(text, "#") {
		return used
	}
	lowered := strings.ToLower(text)
	for i, prefix := range t.prefixes {
		for _, rest := range strings.Split(lowered, prefix)[1:] {
			// Unrelated digits may follow the token, so mark the one- and two-digit prefixes of the number as used.
			for k, n := 0, 0; k < min(2, len(rest)) && rest[k]-'0' < 10; k++ {
				n = 10*n + int(rest[k]-'0')
				used[i] |= 1 << n
			}
		}
	}
	return used
}
