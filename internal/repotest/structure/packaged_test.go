package structure

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"testing"
	"testing/fstest"
)

// manualList holds the patterns of the files that make dist ships as the manual.
const manualList = "internal/packaging/manual.txt"

// The packages have no source code, so a link that works in a checkout can be broken in them.
func TestPackagedManualLinksResolve(t *testing.T) {
	manual := packagedManual(t, os.DirFS("../../.."))
	for name := range manual {
		if path.Ext(name) != ".md" {
			continue
		}
		for _, link := range parsePage(t, manual, name).links {
			if !linkResolves(t, manual, name, link) {
				t.Errorf("%s: the link to %s is broken in the packages; name a source file in a code span instead, or add it to %s",
					name, link, manualList)
			}
		}
	}
}

// packagedManual returns the files of repo that manualList selects.
func packagedManual(t *testing.T, repo fs.FS) fstest.MapFS {
	t.Helper()
	patterns, err := fs.ReadFile(repo, manualList)
	if err != nil {
		t.Fatal(err)
	}
	manual := fstest.MapFS{}
	for pattern := range strings.FieldsSeq(string(patterns)) {
		names, err := fs.Glob(repo, pattern)
		if err != nil || len(names) == 0 {
			t.Fatalf("%s: %s matches no file (%v)", manualList, pattern, err)
		}
		for _, name := range names {
			data, err := fs.ReadFile(repo, name)
			if err != nil {
				t.Fatal(err)
			}
			manual[name] = &fstest.MapFile{Data: data}
		}
	}
	return manual
}
