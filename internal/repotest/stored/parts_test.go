package stored

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/scenarios"
	"lockstep/trace"
)

// A script's parts keep their outcomes and balances, and a dropped reply keeps its operation. This holds for a user's
// scenario file, and for a trace file.
func TestReleasedParts(t *testing.T) {
	t.Parallel()
	list := func(dir string) []string {
		files := must(fs.Glob(os.DirFS(dir), "scenarios/*.yaml"))(t)
		archive := openArchive(t, filepath.Base(dir)+"/traces")
		for _, name := range must(fs.Glob(archive, "*.trace"))(t) {
			if len(openStored(t, dir, name).Result.Parts) > 0 {
				files = append(files, name)
			}
		}
		return files
	}
	checkTables(t, "parts.tsv", list, func(t *testing.T, dir, name string) string {
		return describeParts(openStored(t, dir, name))
	})
}

// openStored runs a scenario file in a release's directory, or opens a trace file in its archive.
func openStored(t *testing.T, dir, name string) *scenarios.Recording {
	if filepath.Ext(name) == ".yaml" {
		return recordFile(t, dir+name)
	}
	archive := openArchive(t, filepath.Base(dir)+"/traces")
	return must(scenarios.OpenTrace(must(archive.Open(name))(t)))(t)
}

// describeParts lists the parts of a run, and then the faults that name an operation.
func describeParts(r *scenarios.Recording) string {
	var facts []string
	for _, p := range r.Result.Parts {
		facts = append(facts, fmt.Sprintf("%s event=%d balance=%d", p.Outcome, p.Event, p.Balance))
	}
	for c, n := r.Trace.Cursor(), 0; n < r.Trace.Len(); n++ {
		e := c.At(n)
		if e.Kind != trace.Fault {
			continue
		}
		if f := r.Trace.FaultOf(&e); f.Operation != "" {
			facts = append(facts, f.String())
		}
	}
	return strings.Join(facts, "; ")
}
