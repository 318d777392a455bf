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

// errorFiles assigns the source's directories to the files of a language folder. The longest match counts, and a text that
// occurs in several places goes to the first file. The browser loads only the first two.
var errorFiles = []struct{ name, dirs string }{
	{"errors/recipes.txt", `internal/recipe internal/service/account internal/service/simenv internal/text/mistake internal/text/textfile
		internal/database internal/redis`},
	{"errors/scenarios.txt", `scenarios sim trace internal/check internal/record internal/analysis/story internal/analysis/view
		internal/analysis/partjudge internal/page/simulator internal/page/pagedata internal/presentation/playback internal/presentation/parttable
		internal/course/catalog internal/course/claims internal/course/exercise internal/course/matrix internal/course/survival
		internal/text/termtext`},
	{"errors/servers.txt", `realzk zk internal/realio internal/backend internal/zookeeper internal/redis/cluster internal/redis/realredis
		internal/redis/redisconn`},
	{"errors/commands.txt", ". internal/realio/userio"},
}

// untranslated lists the directories and files whose strings are not Lockstep's own errors, by reason. To exclude a single
// declaration or statement, see [ignoreDirective].
var untranslated = map[string]string{
	"imitates the words of a server or of zkCli": `fakezk internal/redis/fakeredis internal/redis/rdcore internal/database/fakedb
		scenarios/internal/zkcli internal/zookeeper/zktrace/core.go internal/redis/lua/run.go
		internal/redis/lua/library.go internal/zookeeper/zkserver/fourletter.go internal/redis/realredis/socket.go internal/database/dialect.go`,
	"is used only by tests and maintainers": `internal/repotest internal/i18n/translate internal/i18n/parse.go
		internal/i18n/format.go internal/text/keys internal/presentation/keytext zktest lock/locktest internal/page/generate`,
	"writes or recognizes a format": `internal/presentation/scene/svg internal/redis/cluster/config.go internal/redis/realredis/keys.go
		internal/recipe/python internal/record/tracefile/v1.go trace/json_text.go trace/event.go trace/registers.go zk/mode.go zk/state.go
		internal/zookeeper/wire/connect.go internal/zookeeper/wire/event.go internal/zookeeper/wire/multi.go internal/zookeeper/wire/reply.go internal/zookeeper/wire/request.go internal/page/style.go
		internal/page/activity.go internal/page/storage.go internal/program/scaffold/java.go`,
	"lists keywords or message keys": `scenarios/internal/guess internal/presentation/pane internal/course/exercise/reference.go internal/analysis/partjudge/outcome.go`,
	"writes a report that is only in English": `internal/backend/agreement internal/program/local_pipe.go internal/program/local_process.go
		internal/program/suite.go internal/program/suite_stage.go internal/program/suite_trial.go internal/program/suite_try.go`,
}

// isUnder reports whether a slash-separated path is one of the space-separated paths in list, or is inside one.
func isUnder(name, list string) bool {
	return slices.ContainsFunc(strings.Fields(list), func(dir string) bool {
		return dir == "." || name == dir || strings.HasPrefix(name, dir+"/")
	})
}

// errorFileOf returns the file for the errors of a directory.
func errorFileOf(dir string) string {
	for _, f := range errorFiles {
		if slices.Contains(strings.Fields(f.dirs), dir) {
			return f.name
		}
	}
	return errorFileOf(path.Dir(dir))
}

// addErrors adds the English phrases of the Go source.
func (c corpus) addErrors(root string) error {
	packages, err := parsePackages(os.DirFS(root))
	if err != nil {
		return err
	}
	byFile := map[string][]entry{}
	for _, p := range packages {
		file := errorFileOf(p.dir)
		byFile[file] = append(byFile[file], p.phrases()...)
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
