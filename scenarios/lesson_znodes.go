package scenarios

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/text/edition"
	"lockstep/lock"
	"lockstep/zk"
)

// lessonZnodes returns the initial znodes that a recipe needs from the lesson for which it was written. Those are the
// znodes of that lesson's tree whose absolute paths are in the recipe's code.
//
// Any other recipe gets none, even if it uses the same path, because they would hide a bug in how it creates them.
func lessonZnodes(r *lock.Recipe) []zk.Znode {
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

func containsCode(r *lock.Recipe, code string) bool {
	return slices.ContainsFunc(r.Sources, func(s lock.Source) bool { return strings.Contains(s.Text, code) })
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
// A derived recipe either loads the original, or is a copy that has kept its title through any edits.
func isWrittenFor(r *lock.Recipe, lesson *Plan) bool {
	isOriginal := func(original *lock.Recipe) bool {
		if original == nil {
			return false
		}
		return r.Title == original.Title || slices.Contains(r.Sources, original.Sources[0])
	}
	return isOriginal(lesson.Recipe) || isOriginal(lesson.Mend.Solution) || isOriginal(lesson.Repair())
}
