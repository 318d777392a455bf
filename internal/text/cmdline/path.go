package cmdline

import (
	"os"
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
