package remote

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

const (
	socketSuffix = ".sock"
	maxNameLen   = 32
	// maxPathLen is the longest socket path that every Unix supported by Go accepts.
	maxPathLen = 103
)

// socketDir returns the directory for the sockets of the current user's ensembles. The directory may not exist, because
// the last owner to exit removes it.
func socketDir() (string, error) {
	dir := filepath.Join(os.TempDir(), fmt.Sprint("lockstep-", os.Getuid()))
	if runtime := os.Getenv("XDG_RUNTIME_DIR"); runtime != "" {
		dir = filepath.Join(runtime, "lockstep")
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	// Require a private directory. Otherwise, another user who created it first could control this user's ensembles.
	info, err := os.Lstat(dir)
	if os.IsNotExist(err) {
		return dir, nil
	}
	if err != nil {
		return "", withDirHint(err)
	}
	if !info.IsDir() || info.Mode().Perm()&0o077 != 0 || !ownedByUser(info) {
		return "", fmt.Errorf("%s (mode %v) must be a private directory owned by you; remove it, or set XDG_RUNTIME_DIR", dir, info.Mode())
	}
	return dir, nil
}

// withDirHint adds advice on choosing another directory to a non-nil error.
func withDirHint(err error) error {
	if err != nil {
		err = fmt.Errorf("%w; set XDG_RUNTIME_DIR to a writable directory", err)
	}
	return err
}

// CheckName returns an error if name is not a valid ensemble name.
func CheckName(name string) error {
	letters := "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"
	if name == "" || len(name) > maxNameLen || strings.Trim(name, letters) != "" || name[0] == '-' {
		return fmt.Errorf("%.40q: expected a name of 1 to %d letters, digits, - and _", name, maxNameLen)
	}
	return nil
}

// socketPath returns the path of the named ensemble's socket, whether or not it exists.
func socketPath(name string) (string, error) {
	if err := CheckName(name); err != nil {
		return "", err
	}
	dir, err := socketDir()
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, name+socketSuffix)
	if len(path) > maxPathLen {
		return "", fmt.Errorf("%s is too long for a socket path (%d bytes; the limit is %d); set XDG_RUNTIME_DIR to a shorter path", path, len(path), maxPathLen)
	}
	return path, nil
}

// socketNames returns the sorted names of the ensembles that have a socket.
func socketNames() ([]string, error) {
	dir, err := socketDir()
	if err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(dir)
	if err != nil && !os.IsNotExist(err) {
		return nil, err
	}
	var all []string
	for _, e := range entries {
		name, ok := strings.CutSuffix(e.Name(), socketSuffix)
		if ok && e.Type() == fs.ModeSocket && CheckName(name) == nil {
			all = append(all, name)
		}
	}
	return all, nil
}
