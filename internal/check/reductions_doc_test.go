package check

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// goFiles returns the Go files in the directories that match the patterns, either only the tests or only the others.
func goFiles(t *testing.T, tests bool, patterns ...string) (files []string) {
	t.Helper()
	for _, pattern := range patterns {
		matches, err := filepath.Glob(filepath.Join(pattern, "*.go"))
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range matches {
			if strings.HasSuffix(file, "_test.go") == tests {
				files = append(files, file)
			}
		}
	}
	return files
}

// commentsByFile returns the comments of the checker's source, each as a single line.
func commentsByFile(t *testing.T) map[string][]string {
	t.Helper()
	all := map[string][]string{}
	for _, file := range goFiles(t, false, ".", "client", "store") {
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		file = filepath.ToSlash(file)
		for _, group := range parsed.Comments {
			all[file] = append(all[file], strings.Join(strings.Fields(group.Text()), " "))
		}
	}
	return all
}

func TestCommentsNameExistingTests(t *testing.T) {
	var tests strings.Builder
	for _, file := range goFiles(t, true, ".", "../recipe") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		tests.Write(text)
	}
	testName := regexp.MustCompile(`\bTest[A-Z]\w*`)
	for file, comments := range commentsByFile(t) {
		for _, name := range testName.FindAllString(strings.Join(comments, " "), -1) {
			if !strings.Contains(tests.String(), "\nfunc "+name+"(") {
				t.Errorf("%s names %s, which does not exist", file, name)
			}
		}
	}
}

func TestPackageDocListsEveryReduction(t *testing.T) {
	comments := commentsByFile(t)
	listed := map[string]bool{}
	for _, item := range regexp.MustCompile(`- ([\w ]+ \([\w/]+\.go\)):`).FindAllStringSubmatch(comments["doc.go"][0], -1) {
		listed[strings.ToLower(item[1])] = true
	}
	if len(listed) == 0 {
		t.Fatal("doc.go lists no reduction")
	}
	hasAllParts := regexp.MustCompile(` Invariant: .+ (Soundness|Weakens): .+ Tests: Test`)
	for file, all := range comments {
		for _, comment := range all {
			text, isReduction := strings.CutPrefix(comment, "Reduction: ")
			if !isReduction {
				continue
			}
			name, _, _ := strings.Cut(text, ".")
			item := strings.ToLower(name) + " (" + file + ")"
			if !listed[item] {
				t.Errorf("doc.go does not list %s", item)
			}
			if !hasAllParts.MatchString(text) {
				t.Errorf("%s needs an Invariant, then its Soundness or what it Weakens, and then its Tests", item)
			}
			delete(listed, item)
		}
	}
	for item := range listed {
		t.Errorf("doc.go lists %s, which has no comment", item)
	}
}
