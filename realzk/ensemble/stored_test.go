package ensemble

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"strings"
	"testing"
	"time"

	"lockstep/zk"
)

// storedFiles returns the configurations of an ensemble with a tick of 2 s, in which old is replaced by edited.
func storedFiles(servers int, old, edited string) map[string]string {
	files := map[string]string{}
	config := zooCfg(Config{TickTime: 2 * time.Second}, 1, make([]ports, servers))
	for id := 1; id <= servers; id++ {
		files[fmt.Sprintf("server%d/zoo.cfg", id)] = strings.Replace(config, old, edited, 1)
	}
	return files
}

func TestDirKeepsItsSettings(t *testing.T) {
	const lastLine = "extendedTypesEnabled=true\n"
	for name, c := range map[string]struct {
		files       map[string]string
		given, want Config
	}{
		"new directory":  {nil, Config{Servers: 5}, Config{Servers: 5}},
		"size":           {storedFiles(3, "", ""), Config{}, Config{Servers: 3, TickTime: 2 * time.Second}},
		"edited tick":    {storedFiles(3, "=2000", "=1000"), Config{Servers: 3}, Config{Servers: 3, TickTime: time.Second}},
		"appended tick":  {storedFiles(1, lastLine, lastLine+"tickTime = 1000\n"), Config{}, Config{Servers: 1, TickTime: time.Second}},
		"requested tick": {storedFiles(1, "", ""), Config{TickTime: time.Second}, Config{Servers: 1, TickTime: time.Second}},
		"timeout limit": {storedFiles(1, "dataDir", "maxSessionTimeout=60000\ndataDir"), Config{},
			Config{Servers: 1, TickTime: 2 * time.Second, TimeoutRange: zk.TimeoutRange{Max: time.Minute}}},
	} {
		c.given.Dir = dirWith(t, c.files)
		got, err := c.given.withStoredSettings()
		if err != nil || got.Servers != c.want.Servers || got.TickTime != c.want.TickTime || got.TimeoutRange != c.want.TimeoutRange {
			t.Errorf("%s: got %+v, %v; want %+v", name, got, err, c.want)
		}
	}
}

func TestConflictingDirIsRefusedUnchanged(t *testing.T) {
	const lastLine = "extendedTypesEnabled=true\n"
	with := func(files map[string]string, name, text string) map[string]string {
		files[name] = text
		return files
	}
	const first = "server1/zoo.cfg"
	for want, c := range map[string]struct {
		files map[string]string
		given Config
	}{
		"size 3, and starting it with size 1": {storedFiles(3, "", ""), Config{Servers: 1}},
		"size 1, and starting it with size 3": {storedFiles(1, "", ""), Config{Servers: 3}},
		"different sizes":                     {with(storedFiles(3, "", ""), first, storedFiles(1, "", "")[first]), Config{}},
		"differ in tickTime":                  {with(storedFiles(3, "", ""), first, storedFiles(3, "=2000", "=500")[first]), Config{}},
		"added tickTime":                      {storedFiles(1, lastLine, lastLine+"tickTime=500\n"), Config{TickTime: time.Second}},
		"another dataDir":                     {with(storedFiles(1, "=./data", "=../old/server1/data"), "old/server1/data/version-2/log.1", "x"), Config{}},
	} {
		c.given.Dir = dirWith(t, c.files)
		if _, err := Start(t.Context(), c.given); !errors.Is(err, fs.ErrExist) || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want a refusal with %q", err, want)
		}
		if got := filesIn(t, c.given.Dir); !maps.Equal(got, c.files) {
			t.Errorf("%s: the files are now %q", want, got)
		}
	}
}
