package structure

import (
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
)

func TestDocReferencesResolve(t *testing.T) {
	repo := os.DirFS("../../..")
	pages, err := fs.Glob(repo, "docs/*.md")
	if err != nil || len(pages) == 0 {
		t.Fatalf("found no pages in docs: %v", err)
	}
	readme := parsePage(t, repo, "README.md")
	for _, name := range pages {
		if !slices.Contains(readme.links, name) {
			t.Errorf("README.md does not link to %s", name)
		}
	}
	for _, name := range append(pages, "README.md", "CONTRIBUTING.md", "internal/repotest/stored/README.md") {
		for _, ref := range brokenReferences(t, repo, name) {
			t.Errorf("%s: %s does not exist", name, ref)
		}
	}
}

func TestBrokenReferencesAreDetected(t *testing.T) {
	repo := fstest.MapFS{
		"Makefile":  {Data: []byte("test: build\n")},
		"sim/a.go":  {},
		"docs/b.md": {Data: []byte("# The `run` command, again\n# Keys\n# Keys\n\n    # Comment\n")},
		"docs/a.md": {Data: []byte("[ok](b.md#the-run-command-again) [ok](b.md#keys-1) [ok](../sim) [ok](https://example.com/x)\n" +
			"`sim/*.go` `/lock/x` `mine.star` `testing/synctest` `make test N=1`\n" +
			"[bad](c.md) [bad](b.md#comment) [bad](#keys) ![bad](c.svg) `sim/b.go` `old/a.go` `make test lint`\n\n" +
			"    go test ./sim ./old ./...\n")},
	}
	want := []string{"c.md", "b.md#comment", "#keys", "c.svg", "sim/b.go", "old/a.go", "make lint", "./old"}
	if got := brokenReferences(t, repo, "docs/a.md"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

var (
	nonAnchorChars = regexp.MustCompile(`[^\pL\pN _-]`)
	filePattern    = regexp.MustCompile(`^[\w.*-]+(/[\w.*-]+)*$`)
	makeCommand    = regexp.MustCompile(`^make((?: [a-z][a-z-]*)+)`)
)

// page holds the parts of a Markdown file that are the source or target of a reference.
type page struct {
	links   []string
	anchors []string // heading anchors, derived as GitHub does
	code    []string // code spans and the lines of indented code blocks
}

func parsePage(t *testing.T, repo fs.FS, name string) page {
	t.Helper()
	source, err := fs.ReadFile(repo, name)
	if err != nil {
		t.Fatal(err)
	}
	var p page
	ast.Walk(parser.New().Parse(source), func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch n := n.(type) {
		case *ast.Link:
			p.links = append(p.links, n.Destination.Value(source))
		case *ast.Image:
			p.links = append(p.links, n.Destination.Value(source))
		case *ast.CodeSpan:
			p.code = append(p.code, n.Value.Value(source))
		case *ast.CodeBlock:
			if n.CodeBlockKind == ast.CodeBlockKindIndented {
				p.code = append(p.code, strings.Split(n.Value.Str(source), "\n")...)
			}
		case *ast.Heading:
			base := strings.ReplaceAll(nonAnchorChars.ReplaceAllString(strings.ToLower(plainText(n, source)), ""), " ", "-")
			anchor := base
			for i := 1; slices.Contains(p.anchors, anchor); i++ {
				anchor = fmt.Sprintf("%s-%d", base, i)
			}
			p.anchors = append(p.anchors, anchor)
		}
		return ast.WalkContinue, nil
	})
	return p
}

func plainText(n ast.Node, source []byte) string {
	switch n := n.(type) {
	case *ast.Text:
		return n.Value.Value(source)
	case *ast.CodeSpan:
		return n.Value.Value(source)
	}
	var b strings.Builder
	for child := n.FirstChild(); child != nil; child = child.NextSibling() {
		b.WriteString(plainText(child, source))
	}
	return b.String()
}

// brokenReferences returns the links, paths and make targets on a page that do not exist. It ignores external links.
func brokenReferences(t *testing.T, repo fs.FS, name string) (broken []string) {
	t.Helper()
	p := parsePage(t, repo, name)
	for _, link := range p.links {
		if !linkResolves(t, repo, name, link) {
			broken = append(broken, link)
		}
	}
	makefile, err := fs.ReadFile(repo, "Makefile")
	if err != nil {
		t.Fatal(err)
	}
	for _, code := range p.code {
		for word := range strings.FieldsSeq(code) {
			isPackage := strings.HasPrefix(code, "go ") && strings.HasPrefix(word, "./")
			if (isPackage || isSourcePath(repo, word)) && !exists(repo, strings.TrimSuffix(word, "/...")) {
				broken = append(broken, word)
			}
		}
		if match := makeCommand.FindStringSubmatch(code); match != nil {
			for target := range strings.FieldsSeq(match[1]) {
				if !strings.Contains("\n"+string(makefile), "\n"+target+":") {
					broken = append(broken, "make "+target)
				}
			}
		}
	}
	return broken
}

func linkResolves(t *testing.T, repo fs.FS, from, link string) bool {
	t.Helper()
	u, err := url.Parse(link)
	if err != nil {
		return false
	}
	if u.IsAbs() {
		return true
	}
	target := from
	if u.Path != "" {
		target = path.Join(path.Dir(from), u.Path)
	}
	return exists(repo, target) && (u.Fragment == "" || slices.Contains(parsePage(t, repo, target).anchors, u.Fragment))
}

// isSourcePath distinguishes paths in the repository from znodes, import paths, build output and the user's own files.
// A source path names a Go or Markdown file, or starts in one of the repository's directories.
func isSourcePath(repo fs.FS, word string) bool {
	if !filePattern.MatchString(word) {
		return false
	}
	if ext := path.Ext(word); ext == ".go" || ext == ".md" {
		return true
	}
	top, _, nested := strings.Cut(word, "/")
	return nested && !slices.Contains([]string{".", "dist", "site"}, top) && exists(repo, top)
}

func exists(repo fs.FS, pattern string) bool {
	matches, _ := fs.Glob(repo, path.Clean(pattern))
	return len(matches) > 0
}
