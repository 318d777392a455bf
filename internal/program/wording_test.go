package program

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/program/judge"
)

// The keys of these messages are computed, so a missing one would show only when some program breaks that rule.
func TestJudgeHasMessages(t *testing.T) {
	const file = "internal/i18n/messages/en/program.txt"
	for typeName, prefix := range map[string]string{"Property": "violation.", "Symptom": "symptom.", "Cause": "because."} {
		for _, value := range judgeConstants(t, typeName) {
			messages := msg
			if typeName == "Property" {
				messages = propertyMessages(judge.Property(value))
			}
			if !messages.Has(prefix + value) {
				t.Errorf("the judge.%s %q has no message; add %s to %s", typeName, value, prefix+value, file)
			}
		}
	}
}

// judgeConstants returns the values of the constants that package judge declares with a string type.
func judgeConstants(t *testing.T, typeName string) (values []string) {
	files, _ := filepath.Glob("judge/*.go")
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			spec, ok := node.(*ast.ValueSpec)
			if !ok {
				continue
			}
			if id, ok := spec.Type.(*ast.Ident); !ok || id.Name != typeName {
				continue
			}
			for _, value := range spec.Values {
				if literal, ok := value.(*ast.BasicLit); ok {
					values = append(values, strings.Trim(literal.Value, `"`))
				}
			}
		}
	}
	if len(values) == 0 {
		t.Fatalf("found no constants of type judge.%s", typeName)
	}
	return values
}
