package sweep

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A claim is a statement together with the evidence against which it is checked.
type claim struct {
	statement
	*fold             // the state that the statement describes
	during []incident // the incidents of the step, or of the moment that a preview names
	later  []incident // the incidents after those
}

var (
	listSeparator = regexp.MustCompile(`, | and `)
	leadingZeros  = regexp.MustCompile(`0+(\d+)$`)
)

// list returns the names in an argument, and the number of nodes that it stands for. A long list is cut short, as in
// "c1, c2 and 3 more", or only counted.
func (c claim) list(arg string) (names []string, count int) {
	for _, item := range listSeparator.Split(c.args[arg], -1) {
		if number, _, counted := strings.Cut(item, " "); counted {
			n, _ := strconv.Atoi(number)
			count += n
		} else {
			names, count = append(names, item), count+1
		}
	}
	return names, count
}

// each reports whether a condition holds for every node that an argument names.
func (c claim) each(arg string, condition func(name string) bool) bool {
	names, count := c.list(arg)
	return count > 0 && count <= len(c.clients(condition)) && !slices.ContainsFunc(names, func(name string) bool { return !condition(name) })
}

// exactly reports whether an argument names all the given nodes and no others.
func (c claim) exactly(arg string, nodes []string) bool {
	_, count := c.list(arg)
	return count == len(nodes) && c.each(arg, func(name string) bool { return slices.Contains(nodes, name) })
}

// did returns a condition that holds for the nodes that have an incident with one of the verbs.
func did(incidents []incident, verbs ...verb) func(name string) bool {
	return func(name string) bool {
		return slices.ContainsFunc(incidents, func(f incident) bool { return f.who == name && slices.Contains(verbs, f.verb) })
	}
}

// about returns the incidents with the verb whose znode is displayed as name.
func about(incidents []incident, v verb, name string) []incident {
	return slices.DeleteFunc(slices.Clone(incidents), func(f incident) bool { return f.verb != v || !isDisplayedAs(f.what, name) })
}

// isDisplayedAs reports whether name is a short form of a znode's path.
func isDisplayedAs(path, name string) bool {
	if _, tail, abbreviated := strings.Cut(name, "…"); abbreviated {
		name = tail
	}
	return strings.HasSuffix(path, name) || strings.HasSuffix(leadingZeros.ReplaceAllString(path, "$1"), name)
}

// number returns the value of a numeric argument, or -1 if it is not a number.
func (c claim) number(arg string) int {
	n, err := strconv.Atoi(strings.ReplaceAll(c.args[arg], ",", ""))
	if err != nil {
		return -1
	}
	return n
}

// lasts reports whether an argument such as "3.89 s" is the duration d, to the precision with which it is displayed.
func (c claim) lasts(arg string, d time.Duration) bool {
	shown, precision := parseDuration(c.args[arg])
	return shown >= 0 && (d-shown).Abs() <= precision
}

// parseDuration returns a displayed duration and the value of its last digit. It returns -1 for any other text.
func parseDuration(text string) (d, precision time.Duration) {
	text = strings.ReplaceAll(text, " ", "")
	d, err := time.ParseDuration(text)
	if err != nil {
		return -1, 0
	}
	precision = time.Second
	if strings.HasSuffix(text, "ms") {
		precision = time.Millisecond
	}
	_, decimals, _ := strings.Cut(strings.TrimRight(text, "ms"), ".")
	for range decimals {
		precision /= 10
	}
	return d, precision
}
