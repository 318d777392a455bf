package player

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Apart from the requests, only these types may refer to Model in a field or a method. See doc.go.
var usersOfModel = []string{"Model", "jobMsg"}

func TestPartsDoNotReferToModel(t *testing.T) {
	names, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") || name == "request.go" {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if owner := owningType(node); owner != "" && refersToModel(node) {
				got = append(got, owner)
			}
		}
	}
	slices.Sort(got)
	got = slices.Compact(got)
	if want := slices.Sorted(slices.Values(usersOfModel)); !slices.Equal(got, want) {
		t.Errorf("these types refer to Model:\ngot  %v\nwant %v\nA part asks its host, and returns a request.", got, want)
	}
}

// owningType returns the type that a node declares, or of which it declares a method. Otherwise it returns "".
func owningType(node ast.Node) string {
	switch node := node.(type) {
	case *ast.TypeSpec:
		return node.Name.Name
	case *ast.FuncDecl:
		if node.Recv != nil {
			return strings.TrimPrefix(types.ExprString(node.Recv.List[0].Type), "*")
		}
	}
	return ""
}

func refersToModel(root ast.Node) bool {
	for node := range ast.Preorder(root) {
		if id, ok := node.(*ast.Ident); ok && id.Name == "Model" {
			return true
		}
	}
	return false
}
