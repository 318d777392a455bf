package check

import (
	"slices"
	"testing"
)

// A client whose acquire has returned is at no line, so the board shows it at the one that it has just run.
func TestBoardShowsTheClientAtTheMarkedLine(t *testing.T) {
	b := boardOf(t, `exists("a")`)
	var clients []string
	for _, line := range b.Code(b.Breaking) {
		if line.Marked {
			clients = line.Clients
		}
	}
	if want := []string{b.Log[b.Breaking].Client}; !slices.Equal(clients, want) {
		t.Errorf("the marked line has the clients %q, want %q", clients, want)
	}
}

func TestReasonOfAnErrorIsItsHeadlineAndLine(t *testing.T) {
	b := boardOf(t, `fail("no")`)
	if want := b.Headline + " The error is at mine.star:2."; b.Reason() != want {
		t.Errorf("got %q, want %q", b.Reason(), want)
	}
}
