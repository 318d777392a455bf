// Package edition reconstructs the former editions of lessons.
//
// Links count the events and steps of a lesson, so a released script must stay available after it has been replaced. The
// file lessons/NAME.yaml is the latest edition. The file lessons/former/NAME.N.yaml holds the top-level sections in which
// edition N differs from edition N+1, with the value null for a section that edition N lacks.
package edition

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
)

// File returns the path of a lesson's latest edition.
func File(lesson string) string { return "lessons/" + lesson + ".yaml" }

// FormerFile returns the path of the file that turns edition n+1 of a lesson into edition n.
func FormerFile(lesson string, n int) string {
	return fmt.Sprintf("lessons/former/%s.%d.yaml", lesson, n)
}

// Latest returns the number of a lesson's latest edition. It reads no file.
func Latest(files fs.FS, lesson string) int {
	for n := 1; ; n++ {
		if _, err := fs.Stat(files, FormerFile(lesson, n)); err != nil {
			return n
		}
	}
}

// Source returns the YAML of edition n of a lesson, where n is from 1 to [Latest].
func Source(files fs.FS, lesson string, n int) ([]byte, error) {
	source, err := fs.ReadFile(files, File(lesson))
	if err != nil {
		return nil, err
	}
	for former := Latest(files, lesson) - 1; former >= n; former-- {
		changes, err := fs.ReadFile(files, FormerFile(lesson, former))
		if err != nil {
			return nil, err
		}
		source = replaceSections(source, changes)
	}
	return source, nil
}

// A section is a top-level key and the lines up to the next one.
type section struct{ key, text string }

var (
	sectionStart = regexp.MustCompile(`^(\w+):`)
	nullSection  = regexp.MustCompile(`^\w+: +null\s`)
)

// splitSections returns the comments that precede the first section, and the sections.
func splitSections(source []byte) (header string, sections []section) {
	for line := range strings.Lines(string(source)) {
		line = strings.TrimSuffix(line, "\n") + "\n"
		switch start := sectionStart.FindStringSubmatch(line); {
		case start != nil:
			sections = append(sections, section{start[1], line})
		case sections == nil:
			header += line
		default:
			sections[len(sections)-1].text += line
		}
	}
	return header, sections
}

// replaceSections works on text rather than on a tree, because traces and saved scenarios embed the result.
func replaceSections(source, changes []byte) []byte {
	header, sections := splitSections(source)
	_, changed := splitSections(changes)
	for _, c := range changed {
		if i := slices.IndexFunc(sections, func(s section) bool { return s.key == c.key }); i >= 0 {
			sections[i] = c
		} else {
			sections = append(sections, c)
		}
	}
	result := []byte(header)
	for _, s := range sections {
		if !nullSection.MatchString(s.text) {
			result = append(result, s.text...)
		}
	}
	return result
}
