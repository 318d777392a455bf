package label

import (
	"strconv"
	"strings"
)

// This file encodes the resources of a multi-lock in the text of an event that requests or releases them.
// Trace files store them nowhere else.

const separator = ", "

// JoinResources returns the text for a list of names, such as "left, right". It quotes a name that would be ambiguous.
func JoinResources(names []string) string {
	items := make([]string, len(names))
	for i, name := range names {
		items[i] = name
		if name == "" || strings.ContainsAny(name, ",\"\n") {
			items[i] = strconv.Quote(name)
		}
	}
	return strings.Join(items, separator)
}

// SplitResources is the inverse of [JoinResources]. It accepts any text.
func SplitResources(text string) (names []string) {
	for text != "" {
		var name string
		name, text = cutName(text)
		names = append(names, name)
	}
	return names
}

func cutName(text string) (name, rest string) {
	if quoted, err := strconv.QuotedPrefix(text); err == nil && text[0] == '"' {
		name, _ = strconv.Unquote(quoted) // QuotedPrefix has validated it
		return name, strings.TrimPrefix(text[len(quoted):], separator)
	}
	name, rest, _ = strings.Cut(text, separator)
	return name, rest
}
