package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/termtext"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/zk"
)

// recipeFiles resolves the recipe files that a scenario refers to. It looks among the files embedded in the scenario,
// then in the scenario's directory, and then among the built-in recipes. Each file is read once, so that a scenario
// does not change after loading and can be saved with its recipes.
type recipeFiles struct {
	dir string // the scenario's directory, or "" if it has none
	// dialect is the SQL dialect for recipes that do not declare one. It is set only for a scenario that comes from a
	// saved run or a link.
	dialect recipe.Dialect
	// isEdited is set if the main recipe replaces the scenario's own, as an answer to an exercise does.
	isEdited bool

	mu    sync.Mutex
	texts map[string]string
	paths map[string]string // paths of the user's files, by name
}

func newRecipeFiles(dir string, texts map[string]string) *recipeFiles {
	s := &recipeFiles{dir: dir, texts: map[string]string{}, paths: map[string]string{}}
	maps.Copy(s.texts, texts)
	return s
}

// withFile returns a copy of s that reads the recipe called name from the given file. The copy also rereads the other
// recipes that came from the user's files.
func (s *recipeFiles) withFile(name, file string) *recipeFiles {
	texts := s.all()
	s.mu.Lock()
	defer s.mu.Unlock()
	for userFile := range s.paths {
		delete(texts, userFile)
	}
	delete(texts, name)
	next := newRecipeFiles(s.dir, texts)
	next.paths[name] = file
	return next
}

// path returns the path of one of the user's recipe files, or "" if name is not one.
func (s *recipeFiles) path(name string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.paths[name]
}

// recipeFilesFor returns a resolver for the scenario in the given file.
func recipeFilesFor(file string) *recipeFiles { return newRecipeFiles(filepath.Dir(file), nil) }

// open implements [recipe.Open].
func (s *recipeFiles) open(name string) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if text, ok := s.texts[name]; ok {
		return text, nil
	}
	text, err := s.find(name)
	if err == nil {
		s.texts[name] = text
	}
	return text, err
}

var (
	errNoRecipeFile = errors.New("no such file")
	errNoDirectory  = errors.New("this code cannot load your other files; copy the definitions that you need into it")
)

func (s *recipeFiles) find(name string) (string, error) {
	local := s.localName(name)
	// An untrusted scenario must not be able to read arbitrary files.
	switch {
	case !filepath.IsLocal(local):
		return "", errors.New(`".." and absolute paths are not allowed; put the recipe in the scenario's directory or a subdirectory`)
	case !recipe.IsScript(name):
		return "", errors.New("the name of a recipe file must end in .star")
	}
	if file := s.paths[name]; file != "" {
		return readText(file)
	}
	if s.dir != "" {
		file := filepath.Join(s.dir, local)
		// An unreadable file is an error, not a reason to use the built-in recipe of the same name.
		if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
			s.paths[name] = file
			return readText(file)
		}
	}
	if text, err := recipe.Library(name); err == nil {
		return text, nil
	}
	if s.dir == "" && s.isEdited {
		return "", errNoDirectory // the file may well exist beside the answer
	}
	return "", errNoRecipeFile
}

// hasOwn reports whether the scenario embeds the named recipe file, or has it in its directory. It reads no file.
func (s *recipeFiles) hasOwn(name string) bool {
	if _, isEmbedded := s.all()[name]; isEmbedded {
		return true
	}
	if s.dir == "" || !filepath.IsLocal(name) {
		return false
	}
	info, err := os.Stat(filepath.Join(s.dir, name))
	return err == nil && info.Mode().IsRegular()
}

// localName replaces the backslashes of a Windows path with slashes, unless a file has that exact name.
func (s *recipeFiles) localName(name string) string {
	slashed := strings.ReplaceAll(name, `\`, "/")
	if slashed != name && s.dir != "" && filepath.IsLocal(name) {
		if _, err := os.Stat(filepath.Join(s.dir, name)); err == nil {
			return name
		}
	}
	return slashed
}

var (
	recipeFunction = regexp.MustCompile(`(?m)^[ \t]*def +(acquire|release) *\(`)
	scenarioKey    = regexp.MustCompile(`(?m)^[ \t]*(title|lock|script):`)
)

// isMisnamedRecipe reports whether a file that is not a valid scenario appears to be a recipe.
func isMisnamedRecipe(file string, src []byte) bool {
	text := textfile.Decode(string(src))
	return (textfile.HasExt(file, ".py") || recipeFunction.MatchString(text)) && !scenarioKey.MatchString(text)
}

// recipeFileName returns the name that a recipe file with the wrong extension should have.
func recipeFileName(file string) string {
	name := strings.TrimSuffix(file, filepath.Ext(file))
	if recipe.IsScript(name) { // an editor has appended its own extension
		return name
	}
	return name + ".star"
}

func readText(file string) (string, error) {
	f, err := OpenFile(file)
	if err != nil {
		return "", err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, yamltree.MaxFileBytes))
	return textfile.Decode(string(text)), err
}

// all returns the contents of the files loaded so far, by name.
func (s *recipeFiles) all() map[string]string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.texts)
}

// lock parses the "lock" section: the name of a built-in recipe, a file name, or inline source.
func (b *binder) lock(n *yamltree.Node) {
	defer b.applyDialect(n)
	if n.Kind == yamltree.Scalar && strings.Contains(n.Text, "\n") {
		b.loadRecipe(n, func() (*recipe.Recipe, error) { return recipe.Parse(inlineRecipe(b.source, n), b.recipes.open) })
		b.plan.Lock = n.Text
		return
	}
	word, ok := n.Text, true
	if !isRecipeFileName(n.Text) {
		word, ok = b.word(n)
	}
	if !ok {
		return
	}
	b.plan.Lock = word
	name, values, hasValues := strings.Cut(word, "?")
	if r, ok := recipe.Find(name); ok && !hasValues {
		b.plan.Recipe = r
	} else if isBundled(name) {
		file := name + ".star"
		if hasValues {
			file += "?" + values
		}
		b.loadRecipe(n, func() (*recipe.Recipe, error) { return recipe.Read(file, recipe.Library) })
	} else if recipe.IsScript(name) {
		b.loadRecipe(n, func() (*recipe.Recipe, error) { return recipe.Read(word, b.recipes.open) })
	} else if textfile.HasExt(name, ".py", ".txt") {
		b.report(n, "the name of a recipe file must end in .star; rename it to "+quote(recipeFileName(name)), "")
	} else {
		b.reportUnknownLock(n, word)
	}
}

// isRecipeFileName reports whether the text of a "lock" section names a file, even if it starts with "=". An expression can
// have that extension only within quotes.
func isRecipeFileName(text string) bool {
	name, _, _ := strings.Cut(text, "?")
	return recipe.IsScript(name) && !strings.ContainsAny(name, "\"'`")
}

// loadRecipe calls read and stores the recipe in the plan, or reports the errors.
func (b *binder) loadRecipe(n *yamltree.Node, read func() (*recipe.Recipe, error)) {
	r, err := read()
	var errs mistake.Errors
	var unknown *recipe.OverrideError
	switch {
	case err == nil:
		b.plan.Recipe = r
	case errors.As(err, &errs):
		b.errs = append(b.errs, errs...)
	case errors.As(err, &unknown):
		b.report(n, unknown.Found, unknown.Expected)
	default:
		b.report(n, fmt.Sprintf("cannot open recipe %s: %v", quote(b.plan.Lock), err), "")
	}
}

// inlineRecipe returns the recipe source in the scalar n, with its position in the scenario file.
func inlineRecipe(s *yamltree.Source, n *yamltree.Node) recipe.Source {
	src := recipe.Source{File: s.File, Text: n.Text}
	first, _, _ := strings.Cut(strings.TrimLeft(n.Text, "\n"), "\n")
	if at := s.Locate(n, first); s.HasTextAt(at, first) {
		src.Line = at.Line - 1 - strings.Count(n.Text[:strings.Index(n.Text, first)], "\n")
		src.Indent = at.Column - 1
	}
	return src
}

// defaultScenarioFormat is the format string for the scenario that runs a bare recipe: several clients acquire the lock
// in turn. The default hold time exceeds the session timeout of two seconds, so that a fault has time to take effect.
// The suggested step has no space after its "#", so that it is aligned once that character is deleted.
//
//i18n:ignore a scenario
const defaultScenarioFormat = `title: %s
chapter: Your own lock
goal: Watch several clients acquire the lock in turn.

params:
  n: {default: 3, min: 1, max: 20000, about: number of clients}
  hold: {default: 5s, min: 1ms, max: 1h, about: how long each client holds the lock}

processes: = n
%slock: %s
job: {hold: = hold}

script:
  - repeat: = n
    do:
      - start: next
      - until: settled
  # c1 now holds the lock. Uncomment the next line to crash it.
  #- crash: c1
  - until: ended

expect:
  - violations == 0                     # the lock never has too many holders
`

// readRecipeFile returns the default scenario for a recipe file.
func readRecipeFile(file string) (*Scenario, error) {
	f, err := OpenFile(file) // opened only to get a clear error for a missing or non-regular file
	if err != nil {
		return nil, suggestForMissing(file, err)
	}
	f.Close()
	return defaultScenario(file, recipeFilesFor(file))
}

// defaultScenario returns the default scenario for a recipe file, which it loads through recipes.
func defaultScenario(file string, recipes *recipeFiles) (*Scenario, error) {
	name := filepath.Base(file)
	if strings.Contains(name, "?") {
		return nil, fmt.Errorf(`the name of the recipe file %s contains "?", which starts a list of settings; rename the file`, quote(name))
	}
	recipe, err := recipe.Read(name, recipes.open)
	if err != nil {
		return nil, err
	}
	return parseDefaultScenario(file, defaultScenarioSource(recipe, name), recipes)
}

// parseDefaultScenario is like [parse], but does not try the bounds of the parameters. They are the same for every
// recipe, and binding 20,000 clients takes far longer than the rest.
func parseDefaultScenario(file string, src []byte, recipes *recipeFiles) (*Scenario, error) {
	b := parseOutline(file, src, recipes)
	if b.sections != nil {
		b.errs = append(b.errs, b.tryBind(b.missing, nil)...)
	}
	return b.scenario()
}

// ForLock returns a scenario in which several clients acquire the named built-in lock in turn. If there is no such
// lock, it returns the lesson with that name, or else the scenario for a recipe that only lessons use.
func ForLock(name string) (*Scenario, error) {
	if r, ok := recipe.Find(name); ok {
		return parseDefaultScenario(name, defaultScenarioSource(r, name), newRecipeFiles("", nil))
	}
	if slices.Contains(lessonOrder, name) {
		return Lesson(name)
	}
	if !isBundled(name) {
		return nil, unknownNameError(name, cmp.Or(recipeNamedLike(name), fileNamedLike(name)))
	}
	r, err := readBundled(name)
	if err != nil {
		return nil, err
	}
	return parseDefaultScenario(r.Name, defaultScenarioSource(r, r.Name), newRecipeFiles("", nil))
}

// defaultScenarioSource returns the text of the default scenario.
//
//i18n:ignore a scenario
func defaultScenarioSource(r *recipe.Recipe, script string) []byte {
	world := ""
	if service.Of(r.On).Sessions {
		world = "world: {tick: 500ms, timeout: 2s" + treeSetting(lessonZnodes(r)) + "}       # a session expires after 2 s without a heartbeat\n"
	}
	if waitsForReplicas(r) {
		world = fmt.Sprintf("world: {servers: %d, down_after: 2s}     # the lock waits for the master's replicas\n", 1+defaultReplicas)
	}
	return fmt.Appendf(nil, defaultScenarioFormat, quoteYAML(termtext.Escape(r.Title)), world, quoteYAML(script))
}

// treeSetting returns the text that adds initial znodes to a world in flow style, or "" if there are none.
//
//i18n:ignore a scenario
func treeSetting(znodes []zk.Znode) string {
	if len(znodes) == 0 {
		return ""
	}
	var entries []string
	for _, z := range znodes {
		entries = append(entries, fmt.Sprintf("%q: %q", z.Path, z.Data))
	}
	return ", tree: {" + strings.Join(entries, ", ") + "}"
}

// quoteYAML quotes text unless it is safe as a plain YAML scalar.
func quoteYAML(text string) string {
	if plainScalar.MatchString(text) {
		return text
	}
	return strconv.Quote(text)
}

// embeddedRecipes parses the "scripts" section, in which a saved scenario embeds its recipe files.
func (b *binder) embeddedRecipes(n *yamltree.Node) {
	if n.Kind != yamltree.Mapping {
		b.report(n, n.String(), "a mapping from file names to recipe source")
		return
	}
	for _, f := range n.Fields {
		if !recipe.IsScript(f.Key) {
			b.reportAt(f.Pos, "invalid recipe file name "+quote(f.Key), `a name such as "my.star"`)
		} else if b.checkText(f.Value) && b.recipes.path(f.Key) == "" { // the user's edited file takes precedence
			b.recipes.texts[f.Key] = f.Value.Text
		}
	}
}

// savedRecipes returns the scenario's recipe files as the value of a "scripts" section.
func (s *Scenario) savedRecipes() map[string]any {
	all := map[string]any{}
	for name, text := range s.recipes.all() {
		all[name] = asYAML(text)
	}
	return all
}
