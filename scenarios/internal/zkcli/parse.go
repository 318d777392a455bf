package zkcli

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"

	"lockstep/zk"
)

// wordPattern matches one word. A quote is special only at the start of a word, and there are no escapes.
var wordPattern = regexp.MustCompile(`\s*([^"']\S*|"[^"]*"|'[^']*')\s*`)

// Split divides a command line into words as zkCli does. An opening quote that is never closed is dropped.
func Split(line string) (words []string) {
	for _, match := range wordPattern.FindAllStringSubmatch(line, -1) {
		word := match[1]
		if word[0] == '"' || word[0] == '\'' {
			word = word[1 : len(word)-1]
		}
		words = append(words, word)
	}
	return words
}

// HasComment reports whether a command is followed by what other shells take for a comment: an unquoted word that starts
// with #.
func HasComment(line string) bool {
	if !strings.Contains(line, "#") { // the pattern is slow, and undo repeats every command
		return false
	}
	words := wordPattern.FindAllStringSubmatch(line, -1)
	return len(words) > 1 && slices.ContainsFunc(words[1:], func(match []string) bool { return match[1][0] == '#' })
}

// hasCommentSign reports whether a line has an unquoted # as a word of its own. Unlike "#fff", that is hardly meant as data.
func hasCommentSign(line string) bool {
	if !strings.Contains(line, "#") {
		return false
	}
	return slices.ContainsFunc(wordPattern.FindAllStringSubmatch(line, -1), func(match []string) bool { return match[1] == "#" })
}

// arguments holds the options and operands that follow a command's name.
type arguments struct {
	options  map[byte]string // the first value of each option; "" if it takes none
	operands []string
}

func (a arguments) has(option byte) bool {
	_, ok := a.options[option]
	return ok
}

// int32 returns the value of an integer option, or fallback if the option is absent.
func (a arguments) int32(option byte, fallback int32) (int32, error) {
	if !a.has(option) {
		return fallback, nil
	}
	n, err := strconv.ParseInt(a.options[option], 10, 32)
	if err != nil {
		return 0, numberError(a.options[option])
	}
	return int32(n), nil
}

// A numberError reports text that is not a 32-bit integer. zkCli crashes with this message.
type numberError string

func (e numberError) Error() string {
	return `java.lang.NumberFormatException: For input string: "` + string(e) + `"`
}

// An unknownOptionError reports a word that begins with a dash but is not an option.
type unknownOptionError string

func (e unknownOptionError) Error() string {
	return "org.apache.commons.cli.UnrecognizedOptionException: Unrecognized option: " + string(e)
}

// optionSet lists a command's options as getopt does: a colon follows each letter that takes a value.
type optionSet string

func (s optionSet) has(option byte) bool {
	return option != ':' && strings.IndexByte(string(s), option) >= 0
}

func (s optionSet) takesValue(option byte) bool {
	return strings.Contains(string(s), string([]byte{option, ':'}))
}

// parse follows the rules of Apache Commons CLI. Options may appear anywhere before "--" and may be combined, as in
// -es. A value may be attached, as in -v3 and -v=3.
func (s optionSet) parse(words []string) (arguments, error) {
	a := arguments{options: map[byte]string{}}
	for len(words) > 0 {
		word := words[0]
		words = words[1:]
		switch {
		case word == "--":
			a.operands = append(a.operands, words...)
			return a, nil
		case len(word) < 2 || word[0] != '-':
			a.operands = append(a.operands, word)
			continue
		}
		pending, err := s.parseGroup(word, a)
		if err != nil {
			return a, err
		}
		if pending == 0 {
			continue
		}
		if len(words) == 0 || words[0] == "--" || len(words[0]) > 1 && words[0][0] == '-' && s.has(words[0][1]) {
			return a, fmt.Errorf("org.apache.commons.cli.MissingArgumentException: Missing argument for option: %c", pending)
		}
		a.set(pending, words[0])
		words = words[1:]
	}
	return a, nil
}

// parseGroup stores the options of one word in a. It returns the option whose value is the next word, or 0.
func (s optionSet) parseGroup(word string, a arguments) (pending byte, err error) {
	if name, value, ok := strings.Cut(word[1:], "="); ok {
		if len(name) != 1 || !s.takesValue(name[0]) {
			return 0, unknownOptionError(word)
		}
		a.set(name[0], value)
		return 0, nil
	}
	for i := 1; i < len(word); i++ {
		switch option := word[i]; {
		case !s.has(option):
			return 0, unknownOptionError(word)
		case !s.takesValue(option):
			a.set(option, "")
		case i == len(word)-1:
			return option, nil
		default:
			a.set(option, word[i+1:])
			return 0, nil
		}
	}
	return 0, nil
}

func (a arguments) set(option byte, value string) {
	if !a.has(option) {
		a.options[option] = value
	}
}

const (
	errRelativePath  = cliError("Path must start with / character")
	errTrailingSlash = cliError("Path must not end with / character")
)

// A cliError is a message that zkCli prints when a command fails.
type cliError string

func (e cliError) Error() string { return string(e) }

// checkPath returns the Java client's error for an invalid path. Positions count UTF-16 code units.
func checkPath(path string) error {
	switch {
	case zk.ValidPath(path):
		return nil
	case path == "":
		return cliError("Path length must be > 0")
	case path[0] != '/':
		return errRelativePath
	case strings.HasSuffix(path, "/"):
		return errTrailingSlash
	}
	invalid := func(reason string, at int) error {
		return cliError(fmt.Sprintf(`Invalid path string "%s" caused by %s @%d`, path, reason, at))
	}
	at := 1
	for name := range strings.SplitSeq(path[1:], "/") {
		switch name {
		case "":
			return invalid("empty node name specified", at)
		case ".", "..":
			return invalid("relative paths not allowed", at+len(name)-1)
		}
		for _, r := range name {
			if r == 0 {
				return invalid("null character not allowed", at)
			}
			if !zk.ValidPath("/x" + string(r)) {
				return invalid("invalid character", at)
			}
			at += utf16.RuneLen(r)
		}
		at++
	}
	return nil
}

var (
	// credentialsPattern matches the password in the operands of addauth, even if one of its words is misspelled.
	credentialsPattern = regexp.MustCompile(`(?i)((?:\s["']?digest["']?\s+|\badd[-_ ]?auth\s+(?:[^\s:]+\s+)?)(?:[^\s:]*:)?).+`)
	// aclSecretPattern matches an ACL entry's scheme and user, then its password or hash, and then its permissions.
	aclSecretPattern = regexp.MustCompile(`(?i)\b((?:auth|digest):[^:,]+:)(?:.*?(:[cdrwa]+["']?(?:[,\s]|$))|.*[^cdrwa].*)`)
)

// Redact returns a command line with its passwords replaced by asterisks.
func Redact(line string) string { return maskSecrets(line, "***") }

// maskSecrets replaces everything in a line that resembles a password or its hash.
func maskSecrets(line, mask string) string {
	line = credentialsPattern.ReplaceAllString(line, "${1}"+mask)
	return aclSecretPattern.ReplaceAllString(line, "${1}"+mask+"${2}")
}

// isRedacted reports whether a command line has asterisks in place of its passwords.
func isRedacted(line string) bool {
	if !strings.Contains(line, "***") { // the patterns are slow, and undo repeats every command
		return false
	}
	return Redact(line) == line && strings.Contains(Redact(strings.ReplaceAll(line, "***", "secret")), "***")
}
