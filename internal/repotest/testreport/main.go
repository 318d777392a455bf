// Testreport reads the output of "go test -json" for .ci/run.
//
// Usage:
//
//	testreport follow
//	testreport incomplete DIR FILE [PACKAGE...]
//	testreport summary FILE...
//
// Follow prints the result of each package on standard input as soon as it is known, with the output of its failed tests.
//
// Incomplete finds the tests that a run of the quick tier, saved in FILE, has not performed in full. It writes their
// packages to DIR/packages, and a pattern for -run to DIR/pattern. Every test of a PACKAGE counts as incomplete.
//
// Summary prints the slowest packages of the saved runs, the last lines of each failed test, and the number of tests.
package main

import (
	"errors"
	"io"
	"log"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("testreport: ")
	if err := dispatch(os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func dispatch(args []string) error {
	switch {
	case len(args) == 1 && args[0] == "follow":
		return follow(os.Stdout, os.Stdin)
	case len(args) >= 3 && args[0] == "incomplete":
		return writeIncomplete(args[1], args[2], args[3:])
	case len(args) >= 1 && args[0] == "summary":
		return printSummary(os.Stdout, args[1:])
	}
	return errors.New("usage: testreport follow | incomplete DIR FILE [PACKAGE...] | summary FILE [FILE...]")
}

func writeIncomplete(dir, file string, whole []string) error {
	r, err := readFile(file)
	if err != nil {
		return err
	}
	packages, pattern := r.incomplete(whole)
	return errors.Join(
		os.WriteFile(filepath.Join(dir, "packages"), []byte(strings.Join(packages, "\n")), 0o666),
		os.WriteFile(filepath.Join(dir, "pattern"), []byte(pattern), 0o666),
	)
}

func printSummary(w io.Writer, files []string) error {
	var runs []*run
	for _, file := range files {
		r, err := readFile(file)
		if err != nil {
			return err
		}
		runs = append(runs, r)
	}
	summarize(w, runs)
	return nil
}

// readFile returns the run that a file records, named after the file.
func readFile(file string) (*run, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r := &run{name: strings.TrimSuffix(filepath.Base(file), ".json")}
	return r, readEvents(f, func(e event) { r.add(e) })
}
