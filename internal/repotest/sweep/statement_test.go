package sweep

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// A statement is a displayed sentence or clause, matched back to the message that produced it.
type statement struct {
	text  string
	key   string // without plural and service suffixes; "" if no message matches
	args  map[string]string
	rules []rule
}

// A grammar recognizes messages in displayed text.
type grammar struct {
	separator string // between statements, or "" if a text is a single statement
	patterns  []pattern
	cache     sync.Map // from a text to the result of parse
}

// A pattern matches one form of a message.
type pattern struct {
	key      string
	rules    []rule
	literals []string
	re       *regexp.Regexp
}

const (
	namePattern   = `[\pL\d_-]+`
	nodesPattern  = `\d+ clients|` + namePattern + `(?:, ` + namePattern + `)* and (?:\d+ more|` + namePattern + `)|` + namePattern
	timePattern   = `\d+\.\d+`
	phrasePattern = `(?:[^.\n]|\.\S)+?` // any text within one sentence
)

var (
	placeholder = regexp.MustCompile(`\{([a-z_]+)\}`)
	// valuePatterns gives the text that a placeholder can hold, if that is less than any phrase.
	valuePatterns = map[string]string{
		"who": nodesPattern, "clients": nodesPattern, "holders": nodesPattern, "owner": nodesPattern, "server": nodesPattern,
		"leader": namePattern, "before": namePattern, "op": namePattern,
		"n": `\d+(?:,\d{3})*`, "znode": `[^,]+?`, "request": `[^,]+?`, "fault": `[^,]+?`, "lock": `[^,]+?`,
		"at": timePattern, "from": timePattern, "to": timePattern, "end": timePattern + ` s|the end`,
		"error": `.+`, "warning": `.+`, // the rest of the line
	}
)

// baseKey returns a message key without its plural and service suffixes.
func baseKey(key string) string {
	key, _, _ = strings.Cut(strings.Replace(key, "[one]", "", 1), "@")
	return key
}

// add adds the forms of a message. It leaves out those after "||", which only a narrow terminal pane shows.
func (g *grammar) add(key, message string, rules []rule) {
	end := "$"
	if g.separator != "" {
		end = "(?:" + g.separator + "|\n|$)"
	}
	forms, _, _ := strings.Cut(message, "||")
	for form := range strings.SplitSeq(forms, "|") {
		literals := placeholder.Split(form, -1)
		expr := "^" + regexp.QuoteMeta(literals[0])
		for i, m := range placeholder.FindAllStringSubmatch(form, -1) {
			expr += "(?P<" + m[1] + ">" + cmp.Or(valuePatterns[m[1]], phrasePattern) + ")" + regexp.QuoteMeta(literals[i+1])
		}
		g.patterns = append(g.patterns, pattern{baseKey(key), rules, literals, regexp.MustCompile(expr + end)})
	}
}

// sort puts the most specific patterns first.
func (g *grammar) sort() {
	slices.SortFunc(g.patterns, func(a, b pattern) int {
		return cmp.Or(len(strings.Join(b.literals, ""))-len(strings.Join(a.literals, "")), strings.Compare(a.key, b.key))
	})
}

// parse splits text into statements. It returns the readings of each, because several messages can have the same words.
func (g *grammar) parse(text string) [][]statement {
	if cached, ok := g.cache.Load(text); ok {
		return cached.([][]statement)
	}
	var all [][]statement
	for rest := strings.TrimSpace(text); rest != ""; {
		readings := g.first(rest)
		all = append(all, readings)
		rest = strings.TrimSpace(rest[len(readings[0].text):])
	}
	g.cache.Store(text, all)
	return all
}

// first returns the readings of the statement at the start of text, or its first sentence if no message matches.
func (g *grammar) first(text string) (readings []statement) {
	for _, p := range g.patterns {
		if !strings.HasPrefix(text, p.literals[0]) || slices.ContainsFunc(p.literals, func(l string) bool { return !strings.Contains(text, l) }) {
			continue
		}
		m := p.re.FindStringSubmatch(text)
		if m == nil || readings != nil && m[0] != readings[0].text {
			continue
		}
		readings = append(readings, statement{m[0], p.key, namedGroups(p.re, m), p.rules})
	}
	if readings == nil {
		line, _, _ := strings.Cut(text, "\n")
		return []statement{{text: strings.SplitAfterN(line, ". ", 2)[0]}}
	}
	return readings
}

func namedGroups(re *regexp.Regexp, match []string) map[string]string {
	groups := map[string]string{}
	for i, name := range re.SubexpNames() {
		if name != "" {
			groups[name] = match[i]
		}
	}
	return groups
}
