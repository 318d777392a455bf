package story

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/record/label"
	"lockstep/zk"
)

// ShortName returns the display name of a znode, given its path or name. A sequence number loses its leading zeros, so
// lock-0000000012 becomes lock-12. A random ID from a client library is abbreviated, as in 6c6b…__lock__12. A child of
// the root keeps its full path, and a znode more than two levels deep is prefixed with its parent's name, as in
// left/lock-12.
func ShortName(path string) string {
	if strings.LastIndexByte(path, '/') == 0 || strings.HasSuffix(path, "/") { // a sequential znode may have no prefix
		return path
	}
	name := label.ZnodeName(path)
	if len(name) > idLength {
		name = randomID.ReplaceAllString(name, "$1…")
	}
	if strings.Count(path, "/") > 2 { // another directory may contain the same name
		name = label.ZnodeName(zk.Parent(path)) + "/" + name
	}
	if prefix := strings.TrimSuffix(name, zk.SequenceNumber(name)); prefix != name && prefix != "" {
		return prefix + shortSequenceNumber(name)
	}
	return name
}

// randomID matches a UUID that a client library puts in a znode name, with or without dashes.
var randomID = regexp.MustCompile(`([0-9a-f]{4})[0-9a-f]{4}-?(?:[0-9a-f]{4}-?){3}[0-9a-f]{12}`)

const idLength = 32

// shortSequenceNumber returns the sequence number of a znode without leading zeros.
func shortSequenceNumber(path string) string {
	return cmp.Or(strings.TrimLeft(zk.SequenceNumber(path), "0"), "0")
}

// Operation returns the API name of an operation, given its name in traces and JSON: "get_children"
// becomes "getChildren".
func Operation(name string) string {
	if key := "op." + name; storyText.Has(key) {
		return storyText.T(key)
	}
	return name
}

// distinctNames returns the sorted short names of znodes, using full paths where names collide.
func distinctNames(paths []string) []string {
	paths = slices.Compact(slices.Sorted(slices.Values(paths)))
	names, uses := make([]string, len(paths)), map[string]int{}
	for i, path := range paths {
		names[i] = ShortName(path)
		uses[names[i]]++
	}
	for i, path := range paths {
		if uses[names[i]] > 1 {
			names[i] = path
		}
	}
	return names
}
