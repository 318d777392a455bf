package scenarios

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/recipe"
	"lockstep/internal/text/edition"
	"lockstep/zk"
)

// lessonZnodes returns the initial znodes that a recipe needs from the lesson for which it was written. Those are the
// znodes of that lesson's tree whose absolute paths are in the recipe's code.
//
// Any other recipe gets none, even if it uses the same path, because they would hide a bug in how it creates them.
func lessonZnodes(r *recipe.Recipe) []zk.Znode {
	if !containsCode(r, `"/`) { // most recipes need no lesson to be read
		return nil
	}
	for _, name := range lessonOrder {
		p := lessonWithTree(name)
		if p == nil || !isWrittenFor(r, p) {
			continue
		}
		isUnused := func(z zk.Znode) bool { return !containsCode(r, strconv.Quote(z.Path)) }
		return slices.DeleteFunc(slices.Clone(p.World.Tree), isUnused)
	}
	return nil
}

func containsCode(r *recipe.Recipe, code string) bool {
	return slices.ContainsFunc(r.Sources, func(s recipe.Source) bool { return strings.Contains(s.Text, code) })
}

// lessonWithTree returns the plan of a lesson, or nil if its world has no initial znodes.
func lessonWithTree(name string) *Plan {
	src, err := edition.Source(lessonFS, name, LatestEdition(name))
	if err != nil || !bytes.Contains(src, []byte("tree:")) { // far quicker than binding every lesson
		return nil
	}
	s, err := Lesson(name)
	if err != nil {
		return nil
	}
	p, err := s.Bind(nil)
	if err != nil || len(p.World.Tree) == 0 {
		return nil
	}
	return p
}

// isWrittenFor reports whether r is the lock of a lesson, its repair or its solution, or is derived from one of them.
func isWrittenFor(r *recipe.Recipe, lesson *Plan) bool {
	originals := []*recipe.Recipe{lesson.Recipe, lesson.Repair(), lesson.Exercise.Solution}
	return slices.ContainsFunc(originals, func(original *recipe.Recipe) bool { return original != nil && isDerived(r, original) })
}

// isDerived reports whether r has most lines of the original's main file, because it loads that file or is an edited copy.
func isDerived(r, original *recipe.Recipe) bool {
	lines := codeLines(original.Sources[0])
	own := codeLines(r.Sources...)
	kept := 0
	for line := range lines {
		if own[line] {
			kept++
		}
	}
	return 2*kept > len(lines)
}

// codeLines returns the set of the files' lines, without indentation and comments.
func codeLines(files ...recipe.Source) map[string]bool {
	lines := map[string]bool{}
	for _, file := range files {
		for line := range strings.Lines(file.Text) {
			code, _, _ := strings.Cut(line, "#")
			lines[strings.TrimSpace(code)] = true
		}
	}
	delete(lines, "")
	return lines
}
