package i18n

import (
	"cmp"
	"io/fs"
	"iter"
	"slices"
	"strings"
	"sync/atomic"

	"lockstep/internal/text/keys"
)

// files contains the directory "messages", which has a subdirectory for each language.
var files fs.FS = embedded

// installedFiles maps paths to file contents for a language that is loaded at run time instead of being embedded.
var installedFiles map[string]string

// SourceLanguage is the language that all text is written and stored in.
const SourceLanguage = "en"

var currentLanguage atomic.Pointer[string]

// Language returns the tag of the display language.
func Language() string {
	if tag := currentLanguage.Load(); tag != nil {
		return *tag
	}
	return SourceLanguage
}

// Use sets the display language of the whole process, and returns a function that restores the previous one.
func Use(tag string) (restore func()) {
	previous := currentLanguage.Swap(&tag)
	return func() { currentLanguage.Store(previous) }
}

// LanguageChanged is the message that tells a screen of the terminal UI to drop the text that it has cached.
type LanguageChanged struct{}

// Languages returns the tags of the available languages, starting with [SourceLanguage].
func Languages() []string {
	tags := []string{SourceLanguage}
	folders, _ := fs.ReadDir(files, "messages")
	for _, f := range folders {
		if f.IsDir() && f.Name() != SourceLanguage {
			tags = append(tags, f.Name())
		}
	}
	return tags
}

// nativeOnly lists the files of a language whose errors cannot occur in a browser.
var nativeOnly = []string{"errors/commands.txt", "errors/servers.txt"}

// LanguageFiles returns the contents of the files of a language that the browser's simulator needs, by path.
func LanguageFiles(tag string) map[string]string {
	folder := map[string]string{}
	fs.WalkDir(files, "messages/"+tag, func(path string, _ fs.DirEntry, _ error) error {
		if slices.ContainsFunc(nativeOnly, func(name string) bool { return strings.HasSuffix(path, name) }) {
			return nil
		}
		if data, err := fs.ReadFile(files, path); err == nil { // ReadFile fails for directories, which are skipped
			folder[path] = string(data)
		}
		return nil
	})
	return folder
}

// NextLanguage returns the tag that follows the display language in [Languages], wrapping around at the end.
func NextLanguage() string {
	tags := Languages()
	return tags[(slices.Index(tags, Language())+1)%len(tags)]
}

// LanguageName returns the native name of a language, or its tag if the translation does not provide one.
func LanguageName(tag string) string {
	const key = "language.name"
	if name := commonText.In(tag)[key]; tag == SourceLanguage || name != commonText.English()[key] {
		return name
	}
	return tag
}

// Credit returns the translation credit for the display language. It is empty for English.
func Credit() string { return commonText.T("language.credit") }

// readMessages parses a file of a language folder. It treats a missing file as empty.
func readMessages(tag, name string) Messages {
	path := "messages/" + tag + "/" + name
	data, _ := fs.ReadFile(files, path)
	source := cmp.Or(installedFiles[path], string(data))
	m, err := Parse(path, source)
	if err != nil {
		panic(err) // the files are embedded, and tests parse all of them
	}
	if !keys.HasReferences(source) { // most files have none, and loading them is part of every start
		return m
	}
	for key, text := range m {
		if keys.HasReferences(text) {
			m[key] = keys.ExpandReferences(text)
		}
	}
	return m
}

// A translation pairs a translated text with the English text that it was made from.
type translation struct{ english, text string }

// translations yields a file's translations by key. It skips a translation if its English source has not been recorded,
// or if it has a placeholder that is not in the source.
func translations(tag, name string) iter.Seq2[string, translation] {
	return func(yield func(string, translation) bool) {
		sources := readMessages(tag, "sources/"+name)
		for key, text := range readMessages(tag, name) {
			_, english, recorded := strings.Cut(sources[key], " ")
			_, names := Expand[string](text)
			unknown := func(name string) bool {
				return !strings.Contains(english, "{"+name+"}") && (name != "n" || !strings.Contains(key, singularSuffix))
			}
			if recorded && !slices.ContainsFunc(names, unknown) && !yield(key, translation{english, text}) {
				return
			}
		}
	}
}
