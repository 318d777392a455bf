package main

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"lockstep/internal/i18n"
)

const messagesDir = "internal/i18n/messages"

// An entry is an English text that can be translated.
type entry struct {
	key, english string
	note         string // context for the translator
	optional     bool
	shared       bool // whether one translation serves all shared entries with the same English text
}

// A file is one file of a language folder.
type file struct {
	dir, name    string
	entries      []entry
	translations i18n.Messages
	sources      i18n.Messages // maps each key to the translation's checksum, a space and the English source
}

// load returns the files of a language, each with its English texts and their translations.
func load(root, language string) ([]*file, error) {
	english, err := extract(root)
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(root, messagesDir, language)
	for _, pattern := range []string{"*.txt", "lessons/*.txt", "errors/*.txt"} {
		names, _ := fs.Glob(os.DirFS(dir), pattern)
		for _, name := range names {
			if _, ok := english[name]; !ok {
				english[name] = nil // the file has no English source, so all of its keys are unused
			}
		}
	}
	var files []*file
	for _, name := range slices.Sorted(maps.Keys(english)) {
		f := &file{dir: dir, name: name, entries: english[name]}
		if f.translations, err = readMessages(filepath.Join(dir, name)); err != nil {
			return nil, err
		}
		if f.sources, err = readMessages(f.sourcePath()); err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	markRepeats(files)
	return files, nil
}

// markRepeats ensures that each shared English text needs only one translation. If several shared entries have the same
// text, it marks all but one as optional. The entry that stays required is one that is already translated, if there is
// one.
func markRepeats(files []*file) {
	covered := map[string]bool{}
	for _, translated := range []bool{true, false} {
		for _, f := range files {
			for i, e := range f.entries {
				if e.shared && f.translations.Has(e.key) == translated {
					f.entries[i].optional, covered[e.english] = covered[e.english], true
				}
			}
		}
	}
}

// readMessages parses a message file. It treats a missing file as empty.
func readMessages(path string) (i18n.Messages, error) {
	data, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return i18n.Parse(path, string(data))
}

func (f *file) sourcePath() string { return filepath.Join(f.dir, "sources", f.name) }

func checksum(text string) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(text))) }

// A problem is an entry that needs work. Its reason is empty if the translation is missing.
type problem struct {
	entry
	reason string
}

func (f *file) problems() []problem {
	var all []problem
	unused := maps.Clone(f.translations)
	for _, e := range f.entries {
		delete(unused, e.key)
		text, ok := f.translations[e.key]
		sum, source, _ := strings.Cut(f.sources[e.key], " ")
		switch {
		case !ok && e.optional:
		case !ok:
			all = append(all, problem{entry: e})
		case !samePlaceholders(e, text):
			all = append(all, problem{e, "PLACEHOLDERS differ in: " + quoteIfNeeded(text)})
		case sum != checksum(text):
			all = append(all, problem{e, "UNRECORDED: run the record command"})
		case source != e.english:
			all = append(all, problem{e, "OUTDATED, was: " + quoteIfNeeded(source) + "\n# translated as: " + quoteIfNeeded(text)})
		}
	}
	for _, key := range slices.Sorted(maps.Keys(unused)) {
		all = append(all, problem{entry{key: key, english: unused[key]}, "UNUSED: delete this key"})
	}
	return all
}

// samePlaceholders reports whether a translation uses the same placeholders as the English text, ignoring order and
// repetition. A singular form may use or omit the count.
func samePlaceholders(e entry, translation string) bool {
	names := func(text string) []string {
		_, names := i18n.Expand[string](text)
		if strings.Contains(e.key, "[one]") {
			names = append(names, "n")
		}
		slices.Sort(names)
		return slices.Compact(names)
	}
	return slices.Equal(names(e.english), names(translation))
}

// record rewrites the file that stores the English source of each translation. The stored source is updated only if the
// translation is new or has been edited, or if confirm is set.
func (f *file) record(confirm bool) error {
	var b strings.Builder
	for _, e := range f.entries {
		text, ok := f.translations[e.key]
		if !ok || !samePlaceholders(e, text) {
			continue
		}
		if sum := checksum(text); confirm || !strings.HasPrefix(f.sources[e.key], sum) {
			f.sources[e.key] = sum + " " + e.english
		}
		fmt.Fprintf(&b, "%s = %s\n", e.key, quoteIfNeeded(f.sources[e.key]))
	}
	if b.Len() == 0 {
		return os.RemoveAll(f.sourcePath())
	}
	if err := os.MkdirAll(filepath.Dir(f.sourcePath()), 0o755); err != nil {
		return err
	}
	return os.WriteFile(f.sourcePath(), []byte("# Code generated by internal/i18n/translate. DO NOT EDIT.\n"+b.String()), 0o644)
}
