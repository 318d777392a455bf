package page

import (
	"context"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"strings"

	"lockstep/internal/i18n"
)

// MultilingualSite is like [Site], but writes each page in every language, with links between the
// translations. Pages in the display language are called NAME.html, and the others NAME.TAG.html.
//
// It changes the display language while it runs, so nothing else may format text at the same time.
func MultilingualSite(ctx context.Context, write func(name string, content func(io.Writer) error) error) error {
	s := site{write: write, primary: i18n.Language(), languages: i18n.Languages()}
	err := s.writeScripts()
	for _, tag := range s.languages {
		if err != nil {
			break
		}
		restore := i18n.Use(tag)
		err = s.writePages(ctx)
		restore()
	}
	return err
}

// suffix returns the file name suffix for pages in the language with the given tag.
func (s site) suffix(tag string) string {
	if tag == s.primary {
		return ".html"
	}
	return "." + tag + ".html"
}

// languageLinks returns the HTML for the links from the named page to its translations.
func (s site) languageLinks(name string) string {
	var b strings.Builder
	for _, tag := range s.languages {
		if tag != i18n.Language() {
			fmt.Fprintf(&b, ` <a href="%s" hreflang="%s" lang="%[2]s">%s</a>`, name+s.suffix(tag), tag, html.EscapeString(i18n.LanguageName(tag)))
		}
	}
	return b.String()
}

// translationJSON returns the display language's tag and message files as JSON. The simulator needs them because it
// embeds only English.
func translationJSON() string {
	data, _ := json.Marshal(map[string]any{"tag": i18n.Language(), "files": i18n.LanguageFiles(i18n.Language())})
	return string(data)
}

// translationFile returns the name of the script file that holds the display language's messages in a site.
func translationFile() string { return "simulator." + i18n.Language() + ".js" }

func (s site) writeTranslation() error {
	if i18n.Language() == i18n.SourceLanguage {
		return nil
	}
	return s.writeText(translationFile(), "translated("+translationJSON()+");\n")
}
