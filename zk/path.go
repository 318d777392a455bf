package zk

import (
	"strings"
	"unicode/utf8"

	"lockstep/internal/zookeeper/lockname"
)

// ValidPath reports whether path is a valid znode path. It must be absolute and valid UTF-8, with no empty, "." or ".."
// element and no trailing slash (except for the root). It must not contain the characters U+0000–001F, U+007F–009F,
// U+E000–F8FF, or U+FFF0 and above.
//
// These are the rules of org.apache.zookeeper.common.PathUtils, which servers apply to the final path of a create.
// PathUtils examines UTF-16 code units and rejects surrogates, which excludes all characters above U+FFFF.
func ValidPath(path string) bool {
	if isSimplePath(path) || path == "/" {
		return true
	}
	if path == "" || path[0] != '/' || path[len(path)-1] == '/' || !utf8.ValidString(path) {
		return false
	}
	for part := range strings.SplitSeq(path[1:], "/") {
		if part == "" || part == "." || part == ".." {
			return false
		}
	}
	for _, r := range path {
		switch {
		case r <= 0x1f, r >= 0x7f && r <= 0x9f, r >= 0xe000 && r <= 0xf8ff, r >= 0xfff0:
			return false
		}
	}
	return true
}

// isSimplePath is the fast path of ValidPath. It reports whether path is valid, consists of printable ASCII, and has no
// element that begins with a dot.
func isSimplePath(path string) bool {
	if len(path) < 2 || path[0] != '/' || path[len(path)-1] == '/' {
		return false
	}
	atStart := true
	for i := 1; i < len(path); i++ {
		switch b := path[i]; {
		case b < ' ' || b > '~' || atStart && (b == '.' || b == '/'):
			return false
		default:
			atStart = b == '/'
		}
	}
	return true
}

// Parent returns the path of a znode's parent. The parent of the root is the root.
func Parent(path string) string {
	if i := strings.LastIndexByte(path, '/'); i > 0 {
		return path[:i]
	}
	return "/"
}

// Base returns the last element of path, which is the znode's name.
func Base(path string) string { return path[strings.LastIndexByte(path, '/')+1:] }

// Join returns the path of the named child of path.
func Join(path, name string) string {
	if path == "/" {
		return path + name
	}
	return path + "/" + name
}

// SequenceNumber returns the sequence number at the end of a znode's name, or "" if there is none. The number has ten
// digits, with leading zeros, so comparing two results as strings compares the numbers.
func SequenceNumber(name string) string { return lockname.SequenceNumber(name) }
