// Package untranslated finds English in text that should be Chinese.
package untranslated

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"unicode"
)

var (
	// quotation matches the user's own text, and examples of code.
	quotation = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|“[^”]*”`)
	// words matches several words in a row. A word that is part of a flag, a path or a call does not count.
	words = regexp.MustCompile(`(?:^|[^\w/.=-])([A-Za-z][a-z]*(?: [a-z]+)+)(?:$|[^\w/=(-])`)
	// errorWord matches a word that is English even by itself, because it is no key, command or name in Lockstep.
	errorWord = regexp.MustCompile(`(?:^|[^\w/.=-])(expected|unexpected|unknown|invalid|missing|undefined|cannot|warning|the|an|of)(?:$|[^\w/=(-])`)
)

// keptText holds the Chinese translations of errors. The English in them, such as "lockstep list", is meant to stay.
var keptText = sync.OnceValue(func() string {
	_, thisFile, _, _ := runtime.Caller(0)
	folder := filepath.Join(filepath.Dir(thisFile), "../../i18n/messages/zh")
	var b strings.Builder
	for _, area := range []string{"diagnostic", "recipe", "server", "errors/recipes", "errors/scenarios", "errors/servers", "errors/commands"} {
		data, err := os.ReadFile(filepath.Join(folder, area+".txt"))
		if err != nil {
			panic(err)
		}
		b.Write(data)
	}
	return b.String()
})

// Find returns the English sentences and fragments in the Chinese text of errors. It ignores indented lines, which quote
// a file or a server, and whatever also occurs in them or in the user's input.
func Find(output, input string) (fragments []string) {
	var lines []string
	for line := range strings.Lines(output) {
		if strings.HasPrefix(line, " ") {
			input += "\n" + line
		} else if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	for _, line := range lines {
		if !strings.ContainsFunc(line, isChinese) {
			fragments = append(fragments, line)
			continue
		}
		line, _, _ = strings.Cut(line, "改为：") // a corrected line of code follows
		fragments = append(fragments, findInLine(quotation.ReplaceAllString(line, `""`), input)...)
	}
	return fragments
}

// isChinese includes a colon, because a line may consist of a title such as "Redlock" and names.
func isChinese(r rune) bool { return unicode.Is(unicode.Han, r) || r == '：' }

func findInLine(line, input string) (fragments []string) {
	for _, m := range errorWord.FindAllStringSubmatch(line, -1) {
		if !strings.Contains(input, m[1]) {
			fragments = append(fragments, m[1])
		}
	}
	for _, m := range words.FindAllStringSubmatch(line, -1) {
		if !isKept(strings.Fields(m[1]), input) {
			fragments = append(fragments, m[1])
		}
	}
	return fragments
}

// isKept reports whether words in a row are a command or a step, or whether each pair of them is meant to stay or is the user's.
func isKept(words []string, input string) bool {
	if slices.Contains([]string{"lockstep", "run", "take", "from"}, words[0]) {
		return true
	}
	for i := 1; i < len(words); i++ {
		pair := words[i-1] + " " + words[i]
		if !strings.Contains(keptText(), pair) && !strings.Contains(input, pair) {
			return false
		}
	}
	return true
}
