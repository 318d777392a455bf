package i18n

import (
	"fmt"
	"strconv"
	"strings"
)

// Parse reads a message file. It accepts CRLF line endings and a byte order mark.
func Parse(path, data string) (Messages, error) {
	m := make(Messages, strings.Count(data, "\n"))
	number, last := 0, "" // last is the key that an indented line continues
	for raw := range strings.Lines(strings.TrimPrefix(data, "\ufeff")) {
		number++
		line := strings.TrimSpace(raw)
		switch {
		case line == "" || raw[0] == '#':
			last = ""
		case raw[0] == ' ' || raw[0] == '\t':
			if last == "" {
				return nil, fmt.Errorf("%s:%d: indented line does not follow a message", path, number)
			}
			if m[last] != "" {
				line = m[last] + " " + line
			}
			m[last] = line
		default:
			key, text, ok := strings.Cut(line, "=")
			key, text = strings.TrimSpace(key), strings.TrimSpace(text)
			if !ok || key == "" {
				return nil, fmt.Errorf("%s:%d: expected KEY = TEXT", path, number)
			}
			if m.Has(key) {
				return nil, fmt.Errorf("%s:%d: duplicate key %s", path, number, key)
			}
			if strings.HasPrefix(text, `"`) {
				var err error
				if text, err = strconv.Unquote(text); err != nil {
					return nil, fmt.Errorf("%s:%d: text that starts with a quote must be a Go string literal", path, number)
				}
			}
			m[key], last = text, key
		}
	}
	return m, nil
}
