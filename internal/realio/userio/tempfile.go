package userio

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"syscall"
)

// This file names the temporary file through which another file is replaced, and removes those that a killed
// process has left behind.

// TempName returns a name beside path. It includes the ID of this process, and cannot be mistaken for a user's backup.
func TempName(path string) string {
	return fmt.Sprintf("%s.lockstep-%d-%08x.tmp", path, os.Getpid(), rand.Uint32())
}

var suffix = regexp.MustCompile(`\.lockstep-(\d+)-[0-9a-f]{8}\.tmp$`)

// RemoveAbandoned removes the temporary files in dir whose process has ended. It ignores errors, because a file that
// remains does no harm.
func RemoveAbandoned(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		match := suffix.FindStringSubmatch(entry.Name())
		if match == nil {
			continue
		}
		if pid, err := strconv.Atoi(match[1]); err == nil && hasEnded(pid) {
			os.Remove(filepath.Join(dir, entry.Name()))
		}
	}
}

func hasEnded(pid int) bool {
	p, err := os.FindProcess(pid)
	if err != nil { // only on Windows; elsewhere, the signal tells
		return true
	}
	defer p.Release()
	return errors.Is(p.Signal(syscall.Signal(0)), os.ErrProcessDone)
}
