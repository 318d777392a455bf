package golocks

import (
	"cmp"
	"strconv"
	"strings"
)

// separator stands between the token and the sequence number in a znode's name.
const separator = "-lock-"

// sequence returns the number that the server appended to name. Only the locks
// create znodes in a directory, so every name has one.
func sequence(name string) int {
	_, digits, _ := strings.Cut(name, separator)
	number, _ := strconv.Atoi(digits)
	return number
}

func compareSequence(a, b string) int {
	return cmp.Compare(sequence(a), sequence(b))
}

// nameWithToken returns "" if none of the names has the token.
func nameWithToken(names []string, token string) string {
	for _, name := range names {
		if strings.HasPrefix(name, token+separator) {
			return name
		}
	}
	return ""
}
