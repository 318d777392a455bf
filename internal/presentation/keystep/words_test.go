package keystep

import "testing"

func TestUses(t *testing.T) {
	for _, test := range []struct {
		text, term                 string
		afterSpace, afterNonLetter bool
	}{
		{"Watches fire once.", "watch", true, true},
		{"This is the herd effect.", "Herd effect", true, true},
		{"c1 releases the lock.", "lease", false, false},
		{"c1 releases its lease.", "lease", true, true},
		{"It is a multi-lock.", "lock", false, true},
		{"它的会话已过期。", "会话", false, true},
		{"", "lock", false, false},
	} {
		if got := UsesTerm(test.text, test.term, AfterSpace); got != test.afterSpace {
			t.Errorf("Uses(%q, %q, AfterSpace) = %v", test.text, test.term, got)
		}
		if got := UsesTerm(test.text, test.term, AfterNonLetter); got != test.afterNonLetter {
			t.Errorf("Uses(%q, %q, AfterNonLetter) = %v", test.text, test.term, got)
		}
	}
}
