package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"lockstep/internal/i18n"
)

// The keys of a lesson's text count its steps, so a new edition displaces its translations. This file moves each one to
// the key that has its English text now.

// moveTranslations rewrites the selected files of lessons. It moves translations only between the editions of one lesson.
func moveTranslations(all, selected []*file) error {
	lessons := map[string][]*file{}
	for _, f := range all {
		lessons[f.stem()] = append(lessons[f.stem()], f)
	}
	for stem, editions := range lessons {
		isSelected := slices.ContainsFunc(selected, func(f *file) bool { return f.stem() == stem })
		if !isSelected || !strings.HasPrefix(stem, "lessons/") {
			continue
		}
		slices.Reverse(editions) // NAME.txt sorts last, and has the first claim on shared text
		if err := moveBetween(editions); err != nil {
			return err
		}
	}
	markRepeats(all)
	return nil
}

// stem returns the name of the file without its edition and extension.
func (f *file) stem() string {
	stem, _, _ := strings.Cut(f.name, ".")
	return stem
}

// recordedSource returns the English text of a translation. It reports false if the translation is new or edited.
func (f *file) recordedSource(key string) (string, bool) {
	return strings.CutPrefix(f.sources[key], checksum(f.translations[key])+" ")
}

// A mover knows the text of all editions of a lesson. The keys of its maps are English texts.
type mover struct {
	recorded map[string]string // the translations
	inUse    map[string]bool
	covered  map[string]bool // shared texts that have been placed
}

func moveBetween(editions []*file) error {
	m := mover{recorded: map[string]string{}, inUse: map[string]bool{}, covered: map[string]bool{}}
	for _, f := range slices.Backward(editions) { // the latest edition's wording wins
		for _, key := range slices.Sorted(maps.Keys(f.translations)) {
			if english, ok := f.recordedSource(key); ok {
				m.recorded[english] = f.translations[key]
			}
		}
		for _, e := range f.entries {
			m.inUse[e.english] = true
		}
	}
	for _, f := range editions {
		if err := m.rewrite(f); err != nil {
			return err
		}
	}
	return nil
}

func (m mover) rewrite(f *file) error {
	moved := i18n.Messages{}
	for key, text := range f.translations {
		if _, ok := f.recordedSource(key); !ok {
			moved[key] = text // the translator has just written it for this key
		}
	}
	for _, e := range f.entries {
		source, isRecorded := f.recordedSource(e.key)
		switch {
		case moved.Has(e.key), e.shared && m.covered[e.english]:
		case isRecorded && source == e.english:
			moved[e.key] = f.translations[e.key]
		case m.recorded[e.english] != "":
			moved[e.key] = m.recorded[e.english]
			delete(f.sources, e.key)
		case isRecorded && !m.inUse[source]: // probably reworded, so keep it as outdated
			moved[e.key] = f.translations[e.key]
			continue
		}
		if e.shared && moved.Has(e.key) {
			m.covered[e.english] = true
		}
	}
	if maps.Equal(moved, f.translations) {
		return f.record(false)
	}
	f.translations = moved
	if err := f.writeTranslations(); err != nil {
		return err
	}
	return f.record(false)
}

// writeTranslations writes the translations in the order of their English text, and then any others.
func (f *file) writeTranslations() error {
	path := filepath.Join(f.dir, f.name)
	if len(f.translations) == 0 {
		return os.Remove(path)
	}
	var b strings.Builder
	rest := maps.Clone(f.translations)
	write := func(key string) {
		if rest.Has(key) {
			fmt.Fprintf(&b, "%s = %s\n", key, quoteIfNeeded(rest[key]))
			delete(rest, key)
		}
	}
	for _, e := range f.entries {
		write(e.key)
	}
	for _, key := range slices.Sorted(maps.Keys(rest)) {
		write(key)
	}
	return os.WriteFile(path, []byte(b.String()), 0o644)
}
