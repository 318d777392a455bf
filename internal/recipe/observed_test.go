package recipe

import (
	"strings"
	"testing"
)

func TestUnobserved(t *testing.T) {
	const template = `
def number(name):
    return int(name[-10:])

def add(list, x):
    list.append(x)

def acquire(my):
    node = create(unique() + "-", EPHEMERAL_SEQUENTIAL)
    stat = exists(node)
    BODY

def release(my):
    pass
`
	for body, observed := range map[string]string{
		`by_number(children(), "").index(node)`:                   "",
		`return "%s has version %d" % (node, stat.version)`:       "",
		`set(node, "x", version = stat.version)`:                  "",
		`my.fence = stat.czxid`:                                   "",
		`sorted(children())`:                                      "tokens",
		`min(retry(children), key = number)`:                      "tokens",
		`[n for n in children() if number(n) < number(node)]`:     "tokens",
		`pause(number(node))`:                                     "sequences tokens",
		`number(node) - 1 in [number(n) for n in children()]`:     "sequences tokens",
		`number(node) == len(children())`:                         "sequences tokens",
		`my.fence = number(node)`:                                 "sequences tokens",
		`node.endswith("7")`:                                      "sequences tokens",
		`node.endswith(str(len(node)))`:                           "sequences tokens",
		`exists("lock-0000000000")`:                               "sequences tokens",
		`set(node, "x", version = 3)`:                             "versions",
		`set(node, stat.version)`:                                 "versions",
		`stat.version or fail("new")`:                             "versions",
		`stat.version < stat.mzxid`:                               "versions zxids",
		`all = [0]; add(all, stat.czxid); max(all) == None`:       "zxids",
		`{stat.czxid: node}[5]`:                                   "zxids",
		`f = number; f(node)`:                                     "sequences versions zxids tokens",
		`my.x = exists(node).mzxid; (lambda n: n % 2 == 0)(my.x)`: "zxids",
	} {
		r, err := Parse(Source{File: "a.star", Text: strings.Replace(template, "BODY", body, 1)}, nil)
		if err != nil {
			t.Errorf("%s: %v", body, err)
			continue
		}
		lacks := func(kind string) bool { return !strings.Contains(observed, kind) }
		want := Unobserved{lacks("sequences"), lacks("versions"), lacks("zxids"), lacks("tokens")}
		if got := r.Unobserved(); got != want {
			t.Errorf("%s: got %+v, want %+v", body, got, want)
		}
	}
}
