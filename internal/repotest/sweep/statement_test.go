package sweep

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"lockstep/internal/i18n"
)

// A statement is a displayed sentence or clause, matched back to the message that produced it.
type statement struct {
	text string
	key  string // without plural and service suffixes; "" if no message matches
	args map[string]string
}

// A grammar recognizes the messages of some areas in displayed text.
type grammar struct {
	separator string // between statements
	patterns  []pattern
	cache     sync.Map // from text to []statement
}

type pattern struct {
	key      string
	literals []string
	re       *regexp.Regexp
}

var (
	placeholder = regexp.MustCompile(`\{([a-z]+)\}`)
	// nested matches a final placeholder that holds further sentences, which are statements of their own.
	nested = regexp.MustCompile(` \{(rest|others)\}$`)
	// nodePlaceholders hold the name of a node, a list of names or a number of clients.
	nodePlaceholders = []string{"who", "names", "holders", "owner", "other", "server", "leader", "peer"}
)

const (
	namePattern   = `[\pL\d_-]+`
	nodesPattern  = `\d+ clients|` + namePattern + `(?:, ` + namePattern + `)* and (?:\d+ more|` + namePattern + `)|` + namePattern
	phrasePattern = `(?:[^.]|\.\S)+?` // any text within one sentence
)

// newGrammar returns a grammar of the messages in an area whose keys have the prefix. Unless the statements are
// clauses, it ignores messages that are not whole sentences.
func newGrammar(area, prefix string, clauses bool) *grammar {
	g := &grammar{separator: " "}
	if clauses {
		g.separator = ", "
	}
	for key, template := range i18n.Area(area).English() {
		template = nested.ReplaceAllString(template, "")
		if !strings.HasPrefix(key, prefix) || !clauses && !strings.HasSuffix(template, ".") {
			continue
		}
		key, _, _ = strings.Cut(strings.Replace(key, "[one]", "", 1), "@")
		literals := placeholder.Split(template, -1)
		expr := "^" + regexp.QuoteMeta(literals[0])
		for i, m := range placeholder.FindAllStringSubmatch(template, -1) {
			value := phrasePattern
			if slices.Contains(nodePlaceholders, m[1]) {
				value = nodesPattern
			} else if m[1] == "znode" || m[1] == "request" {
				value = `[^,]+?`
			}
			expr += "(?P<" + m[1] + ">" + value + ")" + regexp.QuoteMeta(literals[i+1])
		}
		g.patterns = append(g.patterns, pattern{key, literals, regexp.MustCompile(expr + "(?:" + g.separator + "|$)")})
	}
	slices.SortFunc(g.patterns, func(a, b pattern) int { // the most specific first
		return cmp.Or(len(strings.Join(b.literals, ""))-len(strings.Join(a.literals, "")), strings.Compare(a.key, b.key))
	})
	return g
}

// parse splits text into statements.
func (g *grammar) parse(text string) []statement {
	if cached, ok := g.cache.Load(text); ok {
		return cached.([]statement)
	}
	var all []statement
	for rest := strings.TrimSpace(text); rest != ""; {
		s := g.first(rest)
		all, rest = append(all, s), strings.TrimSpace(rest[len(s.text):])
	}
	g.cache.Store(text, all)
	return all
}

// first returns the statement at the start of text, or the first sentence if no message matches.
func (g *grammar) first(text string) statement {
	for _, p := range g.patterns {
		if slices.ContainsFunc(p.literals, func(l string) bool { return !strings.Contains(text, l) }) {
			continue
		}
		if m := p.re.FindStringSubmatch(text); m != nil {
			s := statement{text: m[0], key: p.key, args: map[string]string{}}
			for i, name := range p.re.SubexpNames() {
				s.args[name] = m[i]
			}
			return s
		}
	}
	return statement{text: strings.SplitAfterN(text, ". ", 2)[0]}
}
