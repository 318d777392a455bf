package ensemble

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"lockstep/zk"
)

// A conflictError reports a directory that cannot be opened without losing its data or settings.
type conflictError struct{ error }

func (conflictError) Is(target error) bool { return target == fs.ErrExist }

// storedServer holds what an earlier ensemble, or the user, has written to a server's zoo.cfg.
type storedServer struct {
	dir       string
	generated string // the lines that writeServerFiles replaces
	appended  string // the lines that it keeps, which override the others
}

// readStoredServers returns the servers that an earlier ensemble has set up in dir, ordered by ID.
func readStoredServers(dir string) []storedServer {
	var all []storedServer
	for id := 1; id <= maxServers; id++ {
		server := serverDir(dir, id)
		config, err := os.ReadFile(filepath.Join(server, configFile))
		if err != nil || !isOwnServerDir(server, id) {
			continue // checkDir decides whether the directory may be used
		}
		generated := generatedConfig.Find(config)
		all = append(all, storedServer{server, string(generated), string(config[len(generated):])})
	}
	return all
}

// setting returns the value of a key in the lines of a zoo.cfg, or "". As in ZooKeeper, the last line with the key counts.
func setting(config, key string) string {
	matches := regexp.MustCompile(`(?m)^[ \t]*`+key+`[ \t=:]+(.*)$`).FindAllStringSubmatch(config, -1)
	if len(matches) == 0 {
		return ""
	}
	return strings.TrimSpace(matches[len(matches)-1][1])
}

// durationSetting returns a setting in milliseconds, or 0 if it is absent or invalid.
func durationSetting(config, key string) time.Duration {
	d, _ := time.ParseDuration(setting(config, key) + "ms")
	return d
}

// ensembleSize returns the number of servers that the server last ran with. A standalone server lists none.
func (s storedServer) ensembleSize() int { return max(1, strings.Count(s.generated, "\nserver.")) }

func (s storedServer) tick() time.Duration {
	return durationSetting(s.generated+s.appended, "tickTime")
}

func (s storedServer) timeoutRange() zk.TimeoutRange {
	return zk.TimeoutRange{
		Min: durationSetting(s.generated, "minSessionTimeout"),
		Max: durationSetting(s.generated, "maxSessionTimeout"),
	}
}

// hasDataElsewhere reports whether the server's znodes are only in a dataDir that writeServerFiles would replace.
func (s storedServer) hasDataElsewhere() bool {
	hasData := func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, "version-2"))
		return err == nil
	}
	named := setting(s.generated, "dataDir")
	if !filepath.IsAbs(named) {
		named = filepath.Join(s.dir, named)
	}
	return hasData(named) && !hasData(filepath.Join(s.dir, dataDir))
}

// withStoredSettings fills the unset fields from the earlier ensemble in c.Dir, if there is one.
func (c Config) withStoredSettings() (Config, error) {
	if c.Dir == "" {
		return c, nil
	}
	servers := readStoredServers(c.Dir)
	if len(servers) == 0 {
		return c, nil
	}
	first := servers[0]
	for _, s := range servers {
		if err := c.checkStored(s, first); err != nil {
			return c, conflictError{err}
		}
	}
	c.Servers = first.ensembleSize()
	c.TickTime = cmp.Or(c.TickTime, first.tick())
	c.TimeoutRange = cmp.Or(c.TimeoutRange, first.timeoutRange())
	return c, nil
}

// checkStored returns an error if starting s like the first server would lose its data or one of its settings.
//
// The size must never change: a majority of another size need not include a server that has every acknowledged write, and
// its leader makes the others discard what it lacks.
func (c Config) checkStored(s, first storedServer) error {
	size := first.ensembleSize()
	appendedTick := durationSetting(s.appended, "tickTime")
	hasOtherTick := c.TickTime == 0 && s.tick() != first.tick()
	hasOtherRange := c.TimeoutRange == zk.TimeoutRange{} && s.timeoutRange() != first.timeoutRange()
	overridesTick := c.TickTime != 0 && appendedTick != 0 && appendedTick != c.TickTime
	switch {
	case s.ensembleSize() != size:
		return fmt.Errorf("%s and %s last ran in ensembles of different sizes, so starting them could lose znodes; "+
			"move one of them away, or choose a new directory", first.dir, s.dir)
	case c.Servers != 0 && c.Servers != size:
		return fmt.Errorf("%s holds an ensemble of size %d, and starting it with size %d could lose znodes; "+
			"keep its size, or choose a new directory", c.Dir, size, c.Servers)
	case hasOtherTick, hasOtherRange:
		return fmt.Errorf("%s and %s differ in tickTime or in the limits of session timeouts; give every zoo.cfg the same values", first.dir, s.dir)
	case overridesTick:
		return fmt.Errorf("the zoo.cfg in %s has an added tickTime that overrides the requested tick; remove that line", s.dir)
	case s.hasDataElsewhere():
		return fmt.Errorf("the zoo.cfg in %s names another dataDir; move that data into the server's own data directory", s.dir)
	}
	return nil
}
