// Package realtraces holds runs that were recorded on ZooKeeper 3.8.0 and Redis 7.0, so that tests can draw real screens without
// servers.
//
// A trace is named after its lesson, or after its what-if in internal/backend/timed/testdata. A suffix marks a second run
// with another order of events. The long suite real-screens can save new ones. Their order of events differs each time, so replace
// one only when its lesson has changed. slow-reply is no lesson: it delays the reply to a successful SET.
package realtraces

import (
	"embed"
	"io/fs"
	"strings"
	"testing"

	"lockstep/scenarios"
)

//go:embed testdata/*.trace
var files embed.FS

// RealTraceNames returns the names of all traces.
func RealTraceNames(t testing.TB) (names []string) {
	t.Helper()
	entries, err := fs.ReadDir(files, "testdata")
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), ".trace"))
	}
	return names
}

// OpenRealTrace returns the run with a name.
func OpenRealTrace(t testing.TB, name string) *scenarios.Recording {
	t.Helper()
	file, err := files.Open("testdata/" + name + ".trace")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	rec, err := scenarios.OpenTrace(file)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return rec
}
