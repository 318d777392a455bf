package cmdline

import (
	"regexp"
	"strings"
)

// Quote returns the text that passes word to a program as one argument. The text is the same for cmd.exe and PowerShell
// unless the word has a character that one of them interprets between double quotes.
func (s Shell) Quote(word string) string {
	switch {
	case s == POSIX:
		return quotePOSIX(word)
	case plainOnWindows.MatchString(word) && !splitByPowerShell.MatchString(word):
		return word
	case s == Cmd:
		return quoteCmd(word)
	}
	return quotePowerShell(word)
}

// Join quotes each word, and separates them with spaces.
func (s Shell) Join(words ...string) string {
	var quoted []string
	for i, word := range words {
		if s == WindowsPowerShell && changedByWindowsPowerShell.MatchString(word) {
			quoted = append(quoted, verbatim(words[i:]))
			break
		}
		quoted = append(quoted, s.Quote(word))
	}
	return strings.Join(quoted, " ")
}

var (
	plainOnPOSIX   = regexp.MustCompile(`^[\pL\pN_./=:+-]+$`)
	plainOnWindows = regexp.MustCompile(`^[\pL\pN_./\\=:+-]+$`)

	// splitByPowerShell matches a word such as -Dx.y or -XX:z, which PowerShell takes for one of its own parameters and a value.
	splitByPowerShell = regexp.MustCompile(`^-[^-].*[.:]`)
)

func quotePOSIX(word string) string {
	if plainOnPOSIX.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

var (
	// A Windows program splits its own command line. It treats backslashes as escapes only if they precede a quote.
	embeddedQuote       = regexp.MustCompile(`(\\*)"`)
	trailingBackslashes = regexp.MustCompile(`\\+$`)

	cmdMetacharacter = regexp.MustCompile(`["%^&|<>()]`)
)

// quoteArgument quotes a word for the Windows program that receives it.
func quoteArgument(word string) string {
	escaped := embeddedQuote.ReplaceAllString(word, `$1$1\"`)
	return `"` + trailingBackslashes.ReplaceAllString(escaped, `$0$0`) + `"`
}

func quoteCmd(word string) string {
	quoted := quoteArgument(word)
	// Between quotes, cmd.exe expands %NAME% and does not recognize an escaped quote. Its own escape, the caret, works
	// only outside quotes, so such a word hides its quotes from cmd.exe too.
	if strings.ContainsAny(word, `%"`) {
		return cmdMetacharacter.ReplaceAllString(quoted, `^$0`)
	}
	return quoted
}

// PowerShell accepts typographic quotes in place of straight ones.
var (
	activeInDoubleQuotes = regexp.MustCompile("[$`\"“”„]")
	singleQuote          = regexp.MustCompile(`['‘’‚‛]`)
)

func quotePowerShell(word string) string {
	if activeInDoubleQuotes.MatchString(word) {
		return "'" + singleQuote.ReplaceAllString(word, `$0$0`) + "'"
	}
	return `"` + word + `"`
}

var (
	// Windows PowerShell drops an empty argument. It does not escape a quote, or a backslash before the quote that it adds.
	changedByWindowsPowerShell = regexp.MustCompile(`^$|"|\s.*\\$`)

	pipelineOperator = regexp.MustCompile(`(\\*)([|&]+)`)
)

// verbatim returns the words after PowerShell's stop-parsing token, which passes the rest of the line to the program as it
// stands. Only the names of environment variables between percent signs are still expanded.
func verbatim(words []string) string {
	var line strings.Builder
	line.WriteString("--%")
	for _, word := range words {
		line.WriteString(" " + quoteArgument(word))
	}
	// A pipe outside quotes still ends the command, and PowerShell counts an escaped quote as any other. Such a pipe gets a
	// pair of quotes of its own, which the program removes.
	pieces := strings.Split(line.String(), `"`)
	for i := 0; i < len(pieces); i += 2 {
		pieces[i] = pipelineOperator.ReplaceAllString(pieces[i], `$1$1"$2"`)
	}
	return strings.Join(pieces, `"`)
}
