package scenarios

import (
	"net/url"
	"regexp"
	"strings"
	"unicode"
)

var (
	anyLinkKey = "(?:" + strings.Join(linkKeys, "|") + ")"
	// encodedLink matches a link in which the leading "#" or the first "=" has been percent-encoded.
	encodedLink  = regexp.MustCompile(`(?i)^(?:[^#]*#)?` + anyLinkKey + `%(?:25)*3D|^[^#=]*%(?:25)*23` + anyLinkKey + `(?:=|%(?:25)*3D)`)
	encodedHash  = regexp.MustCompile(`^([^#=]*)%23(` + anyLinkKey + `=)`)
	encodedComma = regexp.MustCompile(`%2[Cc](` + anyLinkKey + `=)`)
	lineBreak    = regexp.MustCompile(`\s*\n\s*`)
	// plainField matches a field whose value is a number, a built-in name or base64url, and so needs no percent-encoding.
	plainField = regexp.MustCompile(`^(?:lesson|edition|run|shell|servers|files|dialect|seed|step)=[\w-]`)
)

// maxLinkEncodings is the maximum number of layers of percent-encoding that linkFragment removes.
const maxLinkEncodings = 3

// linkFragment extracts the fields of a link from pasted text, and reports whether they followed a "#". It removes the
// percent-encoding, line breaks and surrounding punctuation that chat and mail programs add.
func linkFragment(text string) (fragment string, hash bool) {
	text = trimPunctuation(lineBreak.ReplaceAllString(text, ""))
	for range maxLinkEncodings {
		if text = encodedHash.ReplaceAllString(text, "$1#$2"); !encodedLink.MatchString(text) {
			break
		}
		if decoded, err := url.PathUnescape(text); err == nil {
			text = trimPunctuation(decoded)
		}
	}
	at := strings.LastIndexByte(text, '#')
	fragment = text[at+1:]
	if !strings.Contains(fragment, ",") { // if the link has literal commas, an encoded comma is part of a value
		fragment = encodedComma.ReplaceAllString(fragment, ",$1")
	}
	// A browser percent-encodes trailing punctuation such as ">" or "。". Remove it unless it can be part of the last field.
	if i := strings.LastIndexByte(fragment, ',') + 1; plainField.MatchString(fragment[i:]) {
		if last, err := url.PathUnescape(fragment[i:]); err == nil {
			fragment = fragment[:i] + trimPunctuation(last)
		}
	}
	return fragment, at >= 0
}

// trimPunctuation removes the brackets, quotes and sentence punctuation around a link.
func trimPunctuation(text string) string {
	surrounds := func(r rune) bool {
		return unicode.IsSpace(r) || strings.ContainsRune("<>()[]{}\"'`*", r) || r > unicode.MaxASCII && unicode.In(r, unicode.P, unicode.Cf)
	}
	return strings.TrimRightFunc(strings.TrimLeftFunc(text, surrounds), func(r rune) bool {
		return surrounds(r) || strings.ContainsRune(".,;:!?", r)
	})
}
