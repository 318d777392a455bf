package histories

import (
	"fmt"
	"testing"
)

func TestRegisterFencing(t *testing.T) {
	for _, ignoresTokens := range []bool{false, true} {
		r := Register{IgnoresTokens: ignoresTokens}
		got := ""
		write := func(value int, token int64) {
			newest, ok := r.Write(value, token)
			got += fmt.Sprint(value, " ", newest, " ", ok, "; ")
		}
		write(1, 0)
		write(2, 7)
		write(3, 9)
		write(4, 7) // stale token
		write(5, 9)
		write(6, 0) // a write without a token is always accepted
		if newest, ok := refusedRead(&r, 8); ok == ignoresTokens {
			t.Errorf("ignoresTokens %v: a read with token 8 after 9: refused %v, newest %d", ignoresTokens, ok, newest)
		}
		want := "1 0 true; 2 7 true; 3 9 true; 4 9 false; 5 9 true; 6 9 true; "
		if ignoresTokens {
			want = "1 0 true; 2 7 true; 3 9 true; 4 7 true; 5 9 true; 6 9 true; "
		}
		if got != want {
			t.Errorf("ignoresTokens %v:\n got %s\nwant %s", ignoresTokens, got, want)
		}
	}
}

func refusedRead(r *Register, token int64) (newest int64, refused bool) {
	_, newest, ok := r.Read(token)
	return newest, !ok
}
