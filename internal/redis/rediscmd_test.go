package redis

import (
	"reflect"
	"strings"
	"testing"
)

func FuzzParseTransaction(f *testing.F) {
	for _, seed := range []string{"MULTI 0", "MULTI 1 k 2 GET k", "MULTI 0 0", "MULTI 9 k", "MULTI -1"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, line string) {
		if tx, ok := ParseTransaction(strings.Split(line, " ")); ok {
			if reparsed, _ := ParseTransaction(tx.Encode()); !reflect.DeepEqual(tx, reparsed) {
				t.Errorf("%q became %q", tx, reparsed)
			}
		}
	})
}

func FuzzUnsupportedErrorRoundTrip(f *testing.F) {
	f.Add("KEYS \"[\n", "", 3)
	f.Fuzz(func(t *testing.T, feature, alternative string, line int) {
		want := UnsupportedError{feature, alternative, line}
		if got := AsUnsupported(want.Reply()); got == nil || *got != want {
			t.Errorf("got %v, want %v", got, &want)
		}
	})
}
