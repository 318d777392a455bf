package main

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// Errors are written in English in the Go source, because their text is stored in traces, sent between processes and
// returned to Go programs. This file collects that text, so that i18n.Diagnostic can translate it for display.

// errorFiles assigns the source's directories to the files of a language folder. The first match counts, and a text that
// occurs in several places goes to the first file. The browser loads only the first two.
var errorFiles = []struct{ name, dirs string }{
	{"errors/recipes.txt", "lock mistake database redis internal/text/textfile internal/protocol/rediscmd"},
	{"errors/scenarios.txt", "scenarios sim check trace page/simulator page/facts internal/presentation/playback internal/annotation/usermove internal/analysis/idle internal/analysis/partjudge internal/course/exercise internal/presentation/parts internal/course/survival"},
	{"errors/servers.txt", "realzk realredis zk internal/realio internal/backend internal/protocol/zkchroot"},
	{"errors/commands.txt", "."},
}

// untranslated lists the directories and files whose strings are not Lockstep's own errors, by reason. To exclude a single
// declaration or statement, see [ignoreDirective].
var untranslated = map[string]string{
	"imitates the words of a server or of zkCli": `fakezk fakeredis fakedb scenarios/internal/zkcli redis/lua/run.go
		redis/lua/library.go internal/realio/zkserver/fourletter.go internal/backend/liveredis/socket.go database/dialect.go`,
	"is used only by tests and maintainers": `internal/repotest internal/i18n/translate internal/i18n/parse.go
		internal/i18n/format.go internal/text/keys internal/presentation/keytext zktest realzk/realtest realzk/ensemble/ensembletest tui/uitest
		tui/internal/topology/picturetest page/internal`,
	"writes or recognizes a format": `internal/presentation/scene/svg internal/realio/rediscluster/config.go internal/backend/liveredis/keys.go
		lock/internal/python trace/tracefile/v1.go trace/json_text.go trace/event.go trace/registers.go zk/mode.go zk/state.go
		zk/wire/connect.go zk/wire/event.go zk/wire/multi.go zk/wire/reply.go zk/wire/request.go page/style.go
		page/activity.go page/storage.go cmd/lockstep/internal/program/scaffold_java.go`,
	"lists keywords or message keys":          `scenarios/internal/guess tui/pane internal/course/exercise/reference.go internal/analysis/partjudge/outcome.go`,
	"writes a report that is only in English": `scenarios/agreement`,
}

// isUnder reports whether a slash-separated path is one of the space-separated paths in list, or is inside one.
func isUnder(name, list string) bool {
	return slices.ContainsFunc(strings.Fields(list), func(dir string) bool {
		return dir == "." || name == dir || strings.HasPrefix(name, dir+"/")
	})
}

// addErrors adds the English phrases of the Go source.
func (c corpus) addErrors(root string) error {
	packages, err := parsePackages(os.DirFS(root))
	if err != nil {
		return err
	}
	byFile := map[string][]entry{}
	for _, p := range packages {
		i := slices.IndexFunc(errorFiles, func(f struct{ name, dirs string }) bool { return isUnder(p.dir, f.dirs) })
		byFile[errorFiles[i].name] = append(byFile[errorFiles[i].name], p.phrases()...)
	}
	seen := map[string]bool{}
	for _, f := range errorFiles {
		for _, e := range byFile[f.name] {
			if !seen[e.english] {
				seen[e.english] = true
				c[f.name] = append(c[f.name], e)
			}
		}
	}
	return nil
}

// parsePackages parses the source that may contain errors for users.
func parsePackages(root fs.FS) (packages []*goPackage, err error) {
	byDir := map[string]*goPackage{}
	err = fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && isIgnoredDir(name):
			return fs.SkipDir
		case !strings.HasSuffix(name, ".go"), strings.HasSuffix(name, "_test.go"), isUntranslated(name):
			return nil
		}
		source, err := fs.ReadFile(root, name)
		if err != nil {
			return err
		}
		file, err := parseGoFile(name, source)
		if err != nil {
			return err
		}
		dir := path.Dir(name)
		if byDir[dir] == nil {
			byDir[dir] = &goPackage{dir: dir}
			packages = append(packages, byDir[dir])
		}
		byDir[dir].files = append(byDir[dir].files, file)
		return nil
	})
	return packages, err
}

func isIgnoredDir(name string) bool {
	base := path.Base(name)
	isHidden := name != "." && strings.HasPrefix(base, ".")
	return isHidden || base == "testdata" || base == "node_modules"
}

func isUntranslated(name string) bool {
	for _, list := range untranslated {
		if isUnder(name, list) {
			return true
		}
	}
	return false
}

// errorKey derives a key from the first words of a text and its checksum. It does not depend on any other text, so moving
// or adding an error changes no key.
func errorKey(english string) string {
	words := splitWords(strings.ToLower(english))
	return fmt.Sprintf("%s.%.4s", strings.Join(words[:min(3, len(words))], "-"), checksum(english))
}
