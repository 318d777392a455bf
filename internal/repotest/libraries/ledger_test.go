//go:build unix

package libraries

import "testing"

// A ledger is a resource with two rows, between which holders move money.
type ledger struct {
	balances [2]int
	guards   [2]*resource // the stored token that covers each row
}

// An entry adds an amount to a row. An amount of 0 stands for a read.
type entry struct{ row, amount int }

// apply performs the entries in one transaction, unless the token is too low for one of their rows.
func (l *ledger) apply(token int64, entries ...entry) {
	for _, e := range entries {
		if !l.guards[e.row].accepts(token) {
			return
		}
	}
	for _, e := range entries {
		l.balances[e.row] += e.amount
	}
}

// forgetTokens restarts a ledger that keeps its tokens only in memory.
func (l *ledger) forgetTokens() {
	for _, guard := range l.guards {
		guard.highest = 0
	}
}

// testStoredToken tries the manual's rules for the resource. A holder whose session has expired moves 10 from one row to
// the other, while the new holder reads the first row.
func testStoredToken(l *realLock) {
	former := l.newClient()
	next := l.newClient()
	former.do("lock")
	late := former.token()
	awaitLock := next.enqueue()
	former.expire()
	awaitLock()
	current := next.token()

	var (
		read       = func(l *ledger) { l.apply(current, entry{0, 0}) }
		debit      = func(l *ledger) { l.apply(late, entry{0, -10}) }
		credit     = func(l *ledger) { l.apply(late, entry{1, 10}) }
		atomically = func(l *ledger) { l.apply(late, entry{0, -10}, entry{1, 10}) }
		restart    = (*ledger).forgetTokens
	)
	type steps = []func(*ledger)
	for _, c := range []struct {
		name        string
		tokenPerRow bool
		steps       steps
		want        [2]int
	}{
		{"one token rejects both writes", false, steps{read, debit, credit}, [2]int{100, 100}},
		{"a token for each row accepts the credit", true, steps{read, debit, credit}, [2]int{100, 110}},
		{"a forgotten token accepts both writes", false, steps{read, restart, debit, credit}, [2]int{90, 110}},
		{"writes before the new token are accepted", false, steps{debit, credit, read}, [2]int{90, 110}},
		{"the new token separates two writes", false, steps{debit, read, credit}, [2]int{90, 100}},
		{"a transaction before the new token is whole", false, steps{atomically, read}, [2]int{90, 110}},
		{"a transaction after the new token is rejected", false, steps{read, atomically}, [2]int{100, 100}},
	} {
		l.t.Run(c.name, func(t *testing.T) {
			guard := &resource{highest: late}
			book := &ledger{balances: [2]int{100, 100}, guards: [2]*resource{guard, guard}}
			if c.tokenPerRow {
				book.guards[1] = &resource{highest: late}
			}
			for _, step := range c.steps {
				step(book)
			}
			if book.balances != c.want {
				t.Errorf("the balances are %v, want %v", book.balances, c.want)
			}
		})
	}
}
