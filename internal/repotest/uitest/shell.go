package uitest

import (
	"testing"

	"lockstep/scenarios"
)

// RecordShell types the lines into a new shell, and returns the recording of that session.
func RecordShell(t testing.TB, lines ...string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.NewShell(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, line := range lines {
		if _, err := s.Execute(t.Context(), line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	r, err := s.Recording(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return r
}
