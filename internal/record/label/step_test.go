package label

import "testing"

func TestReleasedTextsKeepTheirMarks(t *testing.T) {
	tests := []struct {
		mark         StepMark
		stored, rest string
	}{
		{Question, "? Who is next?", "Who is next?"},
		{Until, "until c2 holds", "c2 holds"},
		{Part, "part: A holder crashes", "A holder crashes"},
		{EarlyPart, "before the fault of part: A holder crashes", "A holder crashes"},
	}
	for _, test := range tests {
		if got := test.mark.Add(test.rest); got != test.stored {
			t.Errorf("Add(%q) = %q, want %q", test.rest, got, test.stored)
		}
		if got, found := test.mark.Cut(test.stored); !found || got != test.rest {
			t.Errorf("Cut(%q) = %q, %v, want %q", test.stored, got, found, test.rest)
		}
		for _, other := range tests {
			if got, want := other.mark.Marks(test.stored), other == test; got != want {
				t.Errorf("%q.Marks(%q) = %v, want %v", other.mark, test.stored, got, want)
			}
		}
	}
}
