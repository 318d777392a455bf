// Package python finds the constructs of Python that Starlark lacks, and rewrites them where it can.
//
// Starlark's parser stops at the first such construct, so this package works on the text. It splits a file into
// statements and applies a table of patterns to each until none matches.
package python

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

// An Edit is a change that one line needs.
type Edit struct {
	Line, Column int      // 1-based position of the first problem
	Reasons      []string // names of the constructs, such as "import" or "f-string"
	// Code replaces the line, including its indentation. It is blank if the line must be deleted.
	Code string
	// Manual is set if there is no mechanical replacement. Code is then a placeholder that lets the file parse.
	Manual bool
	// Change identifies the edits that work only together, such as those of one try statement. They have the same value.
	Change int
}

// Apply returns text with the edits applied. Every line keeps its number.
func Apply(text string, edits []Edit) string {
	lines := strings.Split(text, "\n")
	for _, e := range edits {
		lines[e.Line-1] = e.Code
	}
	return strings.Join(lines, "\n")
}

// Edits returns the edits that a file needs, in order. isBuiltin reports whether a name is a predeclared function.
func Edits(text string, isBuiltin func(name string) bool) []Edit {
	return scan(text, isBuiltin).rewrite(slices.Concat(statementRules, expressionRules, runtimeRules))
}

// RuntimeEdits is like [Edits] for a file that loads. It finds only the methods and formats that would fail when used.
func RuntimeEdits(text string) []Edit { return scan(text, nil).rewrite(runtimeRules) }

// file is a source file, split into statements.
type file struct {
	code
	statements []*statement
	isBuiltin  func(string) bool
	defined    map[string]bool // cache of defines
}

// statement is a simple statement or the header of a block, and the changes made to it so far.
type statement struct {
	code                   // current text, without indentation or final comment
	file            *file  // the file that contains it
	index, line     int    // position in file.statements, and 1-based first line
	original        string // the lines that the statement occupies
	indent, comment string
	reasons         []string
	manual          bool
	change          int // see Edit.Change
}

func scan(text string, isBuiltin func(string) bool) *file {
	f := &file{code: newCode(text), isBuiltin: isBuiltin, defined: map[string]bool{}}
	start, line, depth := 0, 1, 0
	for i := 0; i <= len(text); i++ {
		if i < len(text) {
			if depth = max(0, depth+nesting(f.mask[i])); f.mask[i] != '\n' || depth > 0 || i > 0 && f.mask[i-1] == '\\' {
				continue
			}
		}
		whole := f.slice(start, i)
		if from, to := whole.bounds(); from < to {
			f.statements = append(f.statements, &statement{code: whole.slice(from, to), file: f, index: len(f.statements), line: line,
				change: line, original: whole.text, indent: whole.text[:from], comment: whole.text[to:]})
		}
		start, line = i+1, line+1+strings.Count(whole.text, "\n")
	}
	return f
}

// defines reports whether the file seems to define a variable, parameter or function with the given name.
func (f *file) defines(name string) bool {
	found, known := f.defined[name]
	if !known {
		found = regexp.MustCompile(strings.ReplaceAll(`(?m)(^|:)[ \t]*(\w+, *)*NAME(, *\w+)* *=[^=]|`+
			`\b(def|for|lambda|with)\b[^:\n]*\bNAME\b *[,():]|\bfor [\w, ]*\bNAME in\b`, "NAME", name)).MatchString(f.mask)
		f.defined[name] = found
	}
	return found
}

// assignsField reports whether the file seems to assign a field with the given name.
func (f *file) assignsField(name string) bool {
	return regexp.MustCompile(`\.` + name + `\b[\w., )\]]*=[^=]`).MatchString(f.mask)
}

// A rule rewrites the text around each match of a pattern in a statement's mask.
type rule struct {
	reason  string
	pattern func() *regexp.Regexp // compiles on first use, because most runs need only the runtime rules
	apply   func(m match) (changed bool)
}

func newRule(reason, pattern string, apply func(match) bool) rule {
	return rule{reason, sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) }), apply}
}

// match is a match of a rule's pattern.
type match struct {
	*statement
	start, end int
	groups     []int
}

func (m match) group(i int) code {
	if m.groups[2*i] < 0 {
		return code{}
	}
	return m.slice(m.groups[2*i], m.groups[2*i+1])
}

// arguments returns the contents of the bracket with which the match ends, and the offset after its partner.
func (m match) arguments() (args code, end int, ok bool) {
	closing := m.partner(m.end - 1)
	if closing < 0 {
		return code{}, 0, false
	}
	return m.slice(m.end, closing), closing + 1, true
}

// replace replaces part of the statement. It returns true, for use as the result of a rule.
func (s *statement) replace(from, to int, text string) bool {
	s.code = newCode(s.text[:from] + text + s.text[to:])
	return true
}

func (s *statement) replaceAll(text string) bool { return s.replace(0, len(s.text), text) }

// giveUp marks the statement as needing a manual edit, and replaces it with a placeholder.
func (s *statement) giveUp(placeholder string) bool {
	s.manual = true
	return s.replaceAll(placeholder)
}

func (s *statement) addReason(reason string) {
	if !slices.Contains(s.reasons, reason) {
		s.reasons = append(s.reasons, reason)
	}
}

// These limits bound the work on one statement.
const (
	maxRewrites      = 30
	maxMatches       = 50
	maxStatementSize = 4000
)

func (f *file) rewrite(rules []rule) (edits []Edit) {
	for _, s := range f.statements {
		s.rewrite(rules)
	}
	if f.isBuiltin != nil {
		f.rewriteTryStatements()
	}
	for _, s := range f.statements {
		edits = append(edits, s.edits()...)
	}
	return edits
}

func (s *statement) rewrite(rules []rule) {
	for range maxRewrites {
		if s.manual || len(s.text) > maxStatementSize || !slices.ContainsFunc(rules, s.applyOnce) {
			return
		}
	}
}

func (s *statement) applyOnce(r rule) bool {
	for _, at := range r.pattern().FindAllStringSubmatchIndex(s.mask, maxMatches) {
		if r.apply(match{s, at[0], at[1], at}) {
			if s.manual {
				s.reasons = nil // their replacements are not shown
			}
			s.addReason(r.reason)
			return true
		}
	}
	return false
}

// edits returns an edit for each line of the statement that has changed.
func (s *statement) edits() (edits []Edit) {
	if s.reasons == nil {
		return nil
	}
	before, after := strings.Split(s.original, "\n"), strings.Split(s.indent+s.text+s.comment, "\n")
	if s.text == "" {
		after = nil
	}
	if len(after) > len(before) {
		return nil // no rule adds lines to a well-formed statement
	}
	after = append(after, make([]string, len(before)-len(after))...)
	for i, old := range before {
		if old == after[i] {
			continue
		}
		same := 0
		for !s.manual && same < min(len(old), len(after[i])) && old[same] == after[i][same] {
			same++
		}
		same = max(len(strings.TrimRight(old[:same], wordCharacters)), len(old)-len(strings.TrimLeft(old, " \t")))
		edits = append(edits, Edit{s.line + i, 1 + utf8.RuneCountInString(old[:same]), s.reasons, after[i], s.manual, s.change})
	}
	return edits
}

const wordCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
