package player

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"
)

// partFiles matches the files of the parts that doc.go lists.
var partFiles = []string{
	"picker*.go", "editor*.go", "verdict*.go", "quiz.go", "real_replay.go", "pager.go",
	"branch.go", "branch_tree.go", "branch_names.go", "task.go", "workbench.go", "lock_files.go", "checker.go",
	"panes.go", "geometry.go", "sidebar.go", "header.go", "narration*.go", "summary_text.go", "step_filter.go",
}

func TestPartsDoNotReferToModel(t *testing.T) {
	positions := token.NewFileSet()
	for _, pattern := range partFiles {
		names, err := filepath.Glob(pattern)
		if err != nil || len(names) == 0 {
			t.Errorf("no file matches %s (error: %v)", pattern, err)
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			file, err := parser.ParseFile(positions, name, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			for node := range ast.Preorder(file) {
				if id, ok := node.(*ast.Ident); ok && id.Name == "Model" {
					t.Errorf("%s: refers to Model; take an argument or return a request instead", positions.Position(id.Pos()))
				}
			}
		}
	}
}
