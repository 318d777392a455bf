package page

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"lockstep/internal/page/pagedata"
	"lockstep/internal/repotest/uitest"
)

func TestLabelsExist(t *testing.T) {
	run, err := pagedata.NewRun(t.Context(), uitest.Record(t, "herd"))
	if err != nil {
		t.Fatal(err)
	}
	sources := pageTemplate + indexTemplate + courseSource + pageScript + playgroundScript
	modules, _ := filepath.Glob("js/*.js")
	for _, path := range modules {
		module, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		sources += string(module)
	}
	uses := regexp.MustCompile(`say(?:\("|:| ")([a-z.]+)`).FindAllStringSubmatch(sources, -1)
	if len(uses) == 0 {
		t.Fatal("found no labels")
	}
	for _, use := range uses {
		if run.Say[use[1]] == "" {
			t.Errorf("no message %q", use[1])
		}
	}
}
