//go:build !unix

package remote

import "io/fs"

// ownedByUser reports true. It assumes that the system's temporary directory is private to the user.
func ownedByUser(fs.FileInfo) bool { return true }
