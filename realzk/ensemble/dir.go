package ensemble

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// Paths within a server's directory.
const (
	configFile = "zoo.cfg"
	dataDir    = "data"
	idFile     = dataDir + "/myid"
)

func serverDir(dir string, id int) string { return filepath.Join(dir, "server"+strconv.Itoa(id)) }

// A foreignDirError reports a directory whose files are not Lockstep's.
type foreignDirError string

func (e foreignDirError) Error() string {
	return fmt.Sprintf("%s has files that Lockstep did not set up; choose a new or empty directory", string(e))
}

func (foreignDirError) Is(target error) bool { return target == fs.ErrExist }

// checkDir returns an error unless dir is unused or belongs to an earlier ensemble, and so do the directories of all
// the servers that are about to start. It changes nothing.
func checkDir(dir string, servers int) error {
	for id := 1; id <= servers; id++ {
		if isOwnServerDir(serverDir(dir, id), id) {
			continue
		}
		if err := checkUnused(serverDir(dir, id)); err != nil {
			return err
		}
	}
	if _, err := os.Stat(serverDir(dir, 1)); err == nil {
		return nil
	}
	return checkUnused(dir)
}

// checkUnused returns an error if dir has any entries but hidden ones and that of an empty file system.
func checkUnused(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	isContent := func(e fs.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".") && e.Name() != "lost+found" }
	if slices.ContainsFunc(entries, isContent) {
		return foreignDirError(dir)
	}
	return err
}

// isOwnServerDir reports whether writeServerFiles has set up dir for the server with the given ID.
func isOwnServerDir(dir string, id int) bool {
	config, err := os.ReadFile(filepath.Join(dir, configFile))
	if err != nil || !generatedConfig.Match(config) {
		return false
	}
	storedID, err := os.ReadFile(filepath.Join(dir, idFile))
	if err != nil {
		return errors.Is(err, fs.ErrNotExist) // the data may have been deleted, for a fresh start
	}
	return strings.TrimSpace(string(storedID)) == strconv.Itoa(id)
}

// writeServerFiles sets up a server's directory, which checkDir has accepted. It keeps the data, and any lines that the
// user has appended to the configuration.
func writeServerFiles(dir string, id int, config string) error {
	former, err := os.ReadFile(filepath.Join(dir, configFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, file := range []struct{ name, text string }{
		{configFile, config + generatedConfig.ReplaceAllString(string(former), "")}, // first, because it marks the directory
		{idFile, strconv.Itoa(id) + "\n"},
		{logbackFile, logbackSettings},
		{log4jFile, log4jSettings},
	} {
		path := filepath.Join(dir, file.name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(file.text), 0o600); err != nil {
			return err
		}
	}
	return nil
}
