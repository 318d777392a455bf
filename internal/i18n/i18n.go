package i18n

import (
	"maps"
	"strings"
)

// Catalog is the set of messages of one area. It is safe for concurrent use.
type Catalog struct {
	file       string
	byLanguage cache[string, Messages]
	variants   cache[[2]string, Messages] // by language and service
}

var areas cache[string, *Catalog]

// Area returns the catalog of messages/LANGUAGE/NAME.txt. Each file is parsed on first use.
func Area(name string) *Catalog {
	return areas.get(name, func() *Catalog { return &Catalog{file: name + ".txt"} })
}

// All returns every message in the display language, by key. The map is shared between callers.
func (c *Catalog) All() Messages { return c.In(Language()) }

// English returns the messages in English, the language of all text that is stored.
func (c *Catalog) English() Messages { return c.In(SourceLanguage) }

// In returns the messages in a language. A missing or outdated translation falls back to English.
func (c *Catalog) In(tag string) Messages {
	return c.byLanguage.get(tag, func() Messages {
		if tag == SourceLanguage {
			return readMessages(tag, c.file)
		}
		english, translated := c.English(), Messages{}
		for key, t := range translations(tag, c.file) {
			if english.Has(key) && t.english == english[key] {
				translated[key] = t.text
			}
		}
		m := maps.Clone(english)
		for key := range m {
			if text, ok := translated[strings.Replace(key, singularSuffix, "", 1)]; ok {
				m[key] = text // prefer the translated general form to an untranslated singular
			}
		}
		maps.Copy(m, translated)
		return m
	})
}

// T formats a message; see [Messages.T].
func (c *Catalog) T(key string, args ...any) string { return c.All().T(key, args...) }

// N formats a message that depends on a count; see [Messages.N].
func (c *Catalog) N(key string, n int, args ...any) string { return c.All().N(key, n, args...) }

// Has reports whether the message exists.
func (c *Catalog) Has(key string) bool { return c.All().Has(key) }

// For returns the messages with a service's variants in place of the defaults.
// The map is shared between callers.
func (c *Catalog) For(service string) Messages {
	tag := Language()
	return c.variants.get([2]string{tag, service}, func() Messages { return c.In(tag).For(service) })
}

// For returns a copy of m with a service's variants in place of the defaults.
func (m Messages) For(service string) Messages {
	merged, suffix := maps.Clone(m), "@"+service
	for key, text := range m {
		if base, ok := strings.CutSuffix(key, suffix); ok {
			merged[base] = text
		}
	}
	return merged
}
