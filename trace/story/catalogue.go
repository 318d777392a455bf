package story

import (
	"maps"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/protocol/traits"
	"lockstep/trace"
)

// Catalogue maps keys to messages with named placeholders, such as "{who} holds the lock". Keys change between
// releases, so a message that a catalogue lacks is taken from [English].
type Catalogue map[string]string

// Say formats a message from alternating placeholder names and values. It returns the key if there
// is no such message, and leaves a placeholder in the text if it has no value.
func (c Catalogue) Say(key string, pairs ...string) string {
	text, _ := i18n.FormatPartial(c.source(key), key, pairs...)
	return text
}

// source returns the messages that supply a key: c, or else English.
func (c Catalogue) source(key string) i18n.Messages {
	if i18n.Messages(c).Has(key) {
		return i18n.Messages(c)
	}
	return i18n.Messages(English)
}

// message returns the unformatted message, or "" if there is none.
func (c Catalogue) message(key string) string { return c.source(key)[key] }

func (c Catalogue) has(key string) bool { return c.source(key).Has(key) }

// plural returns the key of the form of a message that suits the count n.
func (c Catalogue) plural(key string, n int) string { return c.source(key).Plural(key, n) }

// ForDatabase returns a copy of c for database locks. Each message "KEY@database" replaces "KEY", and the messages in
// overrides replace both.
func (c Catalogue) ForDatabase(overrides Catalogue) Catalogue {
	rows := Catalogue(i18n.Messages(c).For(traits.Database.Messages))
	for variant, text := range English {
		key, isVariant := strings.CutSuffix(variant, "@"+traits.Database.Messages)
		if isVariant && !i18n.Messages(rows).Has(key) {
			rows[key] = text
		}
	}
	maps.Copy(rows, overrides)
	return rows
}

var storyText = i18n.Area("story")

// English contains the transcript lines and step explanations in English.
var English = catalogueIn(i18n.SourceLanguage)

func catalogueIn(tag string) Catalogue {
	all := maps.Clone(i18n.Area("narration").In(tag))
	maps.Copy(all, storyText.In(tag))
	return Catalogue(all)
}

func displayCatalogue() Catalogue {
	if tag := i18n.Language(); tag != i18n.SourceLanguage {
		return catalogueIn(tag)
	}
	return English
}

// serviceCatalogues maps each service to a function that returns its catalogue in the display language. Each catalogue
// is built on first use.
var serviceCatalogues = func() map[*traits.Traits]func() Catalogue {
	all := map[*traits.Traits]func() Catalogue{}
	for _, service := range traits.All {
		all[service] = i18n.Cached(func() Catalogue { return Catalogue(i18n.Messages(displayCatalogue()).For(service.Messages)) })
	}
	return all
}()

// electionCatalogue words a ZooKeeper run in which the holder of the lock is a leader.
var electionCatalogue = i18n.Cached(func() Catalogue {
	return Catalogue(i18n.Messages(serviceCatalogues[traits.ZooKeeper]()).For("election"))
})

// Of returns a Teller that uses the display language and the terms of the trace's service.
func Of(t *trace.Trace) Teller {
	service := traits.Of(t)
	if t.Election && service.Tree {
		return Teller{Catalogue: electionCatalogue()}
	}
	return Teller{Catalogue: serviceCatalogues[service](), Rows: service.Rows}
}
