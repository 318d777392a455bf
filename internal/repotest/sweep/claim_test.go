package sweep

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/trace"
)

// A claim is a statement together with the evidence against which it is checked.
type claim struct {
	statement
	*trial
	previous statement // the statement before it in the same text

	*fold             // the state that the statement describes
	m      moment     // the same state, with the rest of the run
	during []incident // the incidents of the step, or of the moment that a preview names
	later  []incident // the incidents after those

	branch   int        // for a preview, the number of events before the move
	start    trace.Time // for a preview, the time of the move
	when     string     // for a clause of a preview, the time that its sentence gives
	isDriven bool       // for a preview, whether the move has ended the script
	original *fold      // for a preview, the end of the run without the fault
	row      queueRow
}

// A trial collects what the rules of one statement have done.
type trial struct {
	read    []string // the placeholders whose values they have used
	rulings []ruling
}

// arg returns the value of a placeholder, or "" if this form of the message lacks it.
func (c claim) arg(name string) string {
	c.read = append(c.read, name)
	return c.args[name]
}

// includes judges the statements in an argument.
func (c claim) includes(arg string, s *surface) bool {
	rulings := s.judge(c.arg(arg), c)
	c.rulings = append(c.rulings, rulings...)
	return isUpheld(rulings)
}

var (
	listSeparator = regexp.MustCompile(`, | and `)
	leadingZeros  = regexp.MustCompile(`0+(\d+)$`)
)

// list returns the names in an argument, and the number of nodes that it stands for. A long list is cut short, as in
// "c1, c2 and 3 more" or "c1, c2 +3", or only counted.
func (c claim) list(arg string) (names []string, count int) {
	text, more, _ := strings.Cut(c.arg(arg), " +")
	count, _ = strconv.Atoi(more)
	for _, item := range listSeparator.Split(text, -1) {
		if number, _, counted := strings.Cut(item, " "); counted {
			n, _ := strconv.Atoi(number)
			count += n
		} else {
			names, count = append(names, item), count+1
		}
	}
	return names, count
}

// node returns the node that an argument names, or NoNode.
func (c claim) node(arg string) trace.Node { return c.nodeNamed(c.arg(arg)) }

func (c claim) nodeNamed(name string) trace.Node { return trace.Node(slices.Index(c.names, name)) }

// eachNode is like each, for a condition on a node's number.
func (c claim) eachNode(arg string, condition func(trace.Node) bool) bool {
	return c.each(arg, func(name string) bool { return condition(c.nodeNamed(name)) })
}

// each reports whether a condition holds for every node that an argument names.
func (c claim) each(arg string, condition func(name string) bool) bool {
	names, count := c.list(arg)
	if count > len(names) && count > len(c.clients(condition)) {
		return false
	}
	return count > 0 && every(names, func(name string) bool { return slices.Contains(c.names, name) && condition(name) })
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
	name = strings.Trim(name, "“”")
	if _, tail, abbreviated := strings.Cut(name, "…"); abbreviated {
		name = tail
	}
	return strings.HasSuffix(path, name) || strings.HasSuffix(leadingZeros.ReplaceAllString(path, "$1"), name)
}

// number returns the value of a numeric argument, or -1 if it is not a number.
func (c claim) number(arg string) int {
	n, err := strconv.Atoi(strings.ReplaceAll(c.arg(arg), ",", ""))
	if err != nil {
		return -1
	}
	return n
}

// counts is like number, but also accepts a singular form that spells out its count.
func (c claim) counts(arg string, n int) bool {
	return c.number(arg) == n || c.arg(arg) == "" && n == 1
}

// time returns the time that an argument gives in seconds. It is rounded down to a millisecond.
func (c claim) time(arg string) trace.Time {
	d, _ := parseDuration(c.arg(arg) + "s")
	return trace.Time(d)
}

// at returns the incidents of the moment that an argument gives in seconds.
func (c claim) at(arg string) []incident {
	shown := c.time(arg).Milliseconds()
	return slices.DeleteFunc(slices.Clone(c.incidents), func(i incident) bool { return i.at.Milliseconds() != shown })
}

// lasts reports whether an argument such as "3.89 s" is the duration d, to the precision with which it is displayed.
func (c claim) lasts(arg string, d time.Duration) bool {
	shown, precision := parseDuration(c.arg(arg))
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
