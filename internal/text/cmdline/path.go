package cmdline

import (
	"os"
	"regexp"
	"strings"
)

// DisplayPath returns a file's path for a message. On Windows, it is the full path, because few programs expand "~".
func (s Shell) DisplayPath(file string) string {
	if s.OnWindows() {
		return file
	}
	if home, err := os.UserHomeDir(); err == nil {
		if relative, ok := strings.CutPrefix(file, home+"/"); ok {
			file = "~/" + relative
		}
	}
	return strings.ReplaceAll(file, " ", `\ `)
}

var posixMetacharacter = regexp.MustCompile("[!\"#$&'()*;<>?[\\]`{|}]")

// PathArgument returns a file's path as an argument of a command. For a POSIX shell it uses backslashes instead of
// quotes, which would disable both "~" and the continuation of a line.
func (s Shell) PathArgument(file string) string {
	if s.OnWindows() {
		return s.Quote(file)
	}
	return posixMetacharacter.ReplaceAllString(s.DisplayPath(file), `\$0`)
}
