package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"lockstep/internal/repotest/tier"
)

const program = "lockstep/cmd/lockstep"

type system struct{ os, arch string }

var systems = []system{{"windows", "amd64"}, {"darwin", "arm64"}}

func (s system) environment() []string {
	return append(os.Environ(), "CGO_ENABLED=0", "GOOS="+s.os, "GOARCH="+s.arch)
}

// The test adds one file with a call that neither system has, to show that the type checker reads the system's own declarations.
func TestTypeChecks(t *testing.T) {
	tier.Slow(t)
	file := filepath.Join(moduleDir(t), "internal", "text", "cells", "unportable.go")
	const code = "package cells\nimport \"syscall\"\nfunc stop() { syscall.Tgkill(0, 0, 0) }\n"
	for _, s := range systems {
		errs := typeErrors(t, s, map[string][]byte{file: []byte(code)})
		if len(errs) != 1 || !strings.Contains(errs[0].Msg, "undefined: syscall.Tgkill") {
			t.Errorf("%s: got %v, want only the error about syscall.Tgkill", s.os, errs)
		}
	}
}

func moduleDir(t *testing.T) string {
	dir, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// typeErrors returns the errors in the program's packages, with the overlay's files added. It reads only the
// declarations of dependencies, so the type errors in those mean nothing.
func typeErrors(t *testing.T, s system, overlay map[string][]byte) (errs []packages.Error) {
	ours := moduleDir(t) + string(filepath.Separator)
	parse := func(files *token.FileSet, name string, src []byte) (*ast.File, error) {
		file, err := parser.ParseFile(files, name, src, parser.SkipObjectResolution)
		if err == nil && !strings.HasPrefix(name, ours) {
			removeBodies(file)
		}
		return file, err
	}
	mode := packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedTypes | packages.NeedSyntax | packages.NeedModule
	roots, err := packages.Load(&packages.Config{Mode: mode, Env: s.environment(), ParseFile: parse, Overlay: overlay}, program)
	if err != nil {
		t.Fatal(err)
	}
	for p := range packages.Postorder(roots) {
		isOurs := p.Module != nil && p.Module.Main
		for _, e := range p.Errors {
			if isOurs || e.Kind != packages.TypeError {
				errs = append(errs, e)
			}
		}
	}
	return errs
}

func removeBodies(file *ast.File) {
	for _, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok {
			f.Body = nil
		}
	}
}
