package structure

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A test that bypasses the tiers would start its server or browser in the quick tier.
func TestQuickTierHasOneRealTest(t *testing.T) {
	ignoresTier := regexp.MustCompile(`\b(tier\.NeedInstalled|testserver\.(Start|Require)\w+|testing\.Short)\(`)
	root := os.DirFS("../../..")
	var got []string
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "node_modules", "testdata", "tier"}, entry.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(name, "_test.go"):
			return nil
		}
		source, err := fs.ReadFile(root, name)
		if ignoresTier.Match(source) {
			got = append(got, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if want := []string{"realzk/example_run_test.go"}; !slices.Equal(got, want) {
		t.Errorf("%v bypass packages tier and testserver, but only %v may", got, want)
	}
}
