package ensemble

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// releasedConfig is a zoo.cfg as the releases with an absolute dataDir wrote it.
const releasedConfig = `tickTime=2000
dataDir=/home/josé/zk/server1/data
clientPort=40001
clientPortAddress=127.0.0.1
maxClientCnxns=0
admin.enableServer=false
4lw.commands.whitelist=*
extendedTypesEnabled=true
initLimit=10
syncLimit=5
server.1=127.0.0.1:40002:40003
server.2=127.0.0.1:40005:40006
server.3=127.0.0.1:40008:40009
`

const usersConfig = "tickTime=2000\ndataDir=/srv/zk/server1/data\nclientPort=2181\n"

func dirWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func filesIn(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		files[name] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestForeignDirIsRefusedUnchanged(t *testing.T) {
	for name, files := range map[string]map[string]string{
		"configuration and ID": {"server1/zoo.cfg": usersConfig, "server1/data/myid": "7\n"},
		"only an ID":           {"server1/data/myid": "1\n"},
		"only data":            {"server1/data/version-2/log.1": "x"},
		"a later server":       {"server1/zoo.cfg": releasedConfig, "server3/zoo.cfg": usersConfig},
		"a copy, another ID":   {"server1/zoo.cfg": releasedConfig, "server1/data/myid": "7\n"},
		"a copy, other peers":  {"server1/zoo.cfg": strings.ReplaceAll(releasedConfig, "127.0.0.1", "192.0.2.1")},
		"other files":          {"conf/zoo.cfg": usersConfig},
	} {
		dir := dirWith(t, files)
		if _, err := prepare(Config{Dir: dir, Servers: 3}); !errors.Is(err, fs.ErrExist) {
			t.Errorf("%s: got %v, want a refusal", name, err)
		}
		if got := filesIn(t, dir); !maps.Equal(got, files) {
			t.Errorf("%s: the files are now %q", name, got)
		}
	}
}

func TestOwnOrUnusedDirIsAccepted(t *testing.T) {
	current := zooCfg(Config{TickTime: time.Second}, 1, nil)
	for name, files := range map[string]map[string]string{
		"empty":           {},
		"hidden files":    {".gitkeep": ""},
		"earlier release": {"server1/zoo.cfg": releasedConfig, "server1/data/myid": "1\n", "notes.txt": "x"},
		"deleted data":    {"server1/zoo.cfg": current},
	} {
		if err := checkDir(dirWith(t, files), 3); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAppendedSettingsSurvive(t *testing.T) {
	const appended = "# mine\nmaxClientCnxns=14\n"
	dir := dirWith(t, map[string]string{configFile: releasedConfig + appended})
	config := zooCfg(Config{TickTime: time.Second}, 1, nil)
	for range 2 {
		if err := writeServerFiles(dir, 1, config); err != nil {
			t.Fatal(err)
		}
		if got := filesIn(t, dir)[configFile]; got != config+appended {
			t.Errorf("zoo.cfg is:\n%s\nwant:\n%s", got, config+appended)
		}
	}
}

func TestLoggingFlagsNameWrittenSettings(t *testing.T) {
	dir := t.TempDir()
	if err := writeServerFiles(dir, 1, ""); err != nil {
		t.Fatal(err)
	}
	files := filesIn(t, dir)
	for property, level := range map[string]string{"logback.configurationFile": `<root level="INFO">`, "log4j.configuration": "rootLogger=INFO"} {
		_, rest, _ := strings.Cut(strings.Join(loggingFlags, " "), "-D"+property+"=file:")
		name, _, _ := strings.Cut(rest, " ")
		if !strings.Contains(files[name], level) {
			t.Errorf("%s names the file %q, which lacks %s", property, name, level)
		}
	}
}
