package cmdline

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// Glob returns the files that match a pattern, in sorted order, by the rules of Windows. Unlike [filepath.Glob], it ignores
// case, and its only wildcards are * and ?, because brackets are common in names and cannot be escaped. As in a POSIX
// shell, a wildcard does not match a leading dot, so that the hidden files of archives and editors are left out.
func Glob(pattern string) (files []string) {
	if !strings.ContainsAny(pattern, "*?") {
		if _, err := os.Lstat(pattern); err != nil {
			return nil
		}
		return []string{pattern}
	}
	dir, name := filepath.Split(pattern)
	parents := []string{dir}
	if strings.ContainsAny(dir, "*?") {
		parents = Glob(dir[:len(dir)-1]) // without the separator
	}
	matches := compileName(name)
	for _, parent := range parents {
		entries, _ := os.ReadDir(filepath.Clean(parent)) // nothing matches below a file or an unreadable directory
		for _, entry := range entries {
			isHidden := strings.HasPrefix(entry.Name(), ".") && !strings.HasPrefix(name, ".")
			if !isHidden && matches.MatchString(entry.Name()) {
				files = append(files, filepath.Join(parent, entry.Name()))
			}
		}
	}
	return files
}

// compileName converts the pattern for one element of a path.
func compileName(pattern string) *regexp.Regexp {
	literal := regexp.QuoteMeta(strings.ToValidUTF8(pattern, "?"))
	return regexp.MustCompile(`(?is)^` + strings.NewReplacer(`\*`, `.*`, `\?`, `.`, `\\`, `\\`).Replace(literal) + `$`)
}
