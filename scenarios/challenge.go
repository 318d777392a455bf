package scenarios

import (
	"embed"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/mistake"
)

//go:embed challenges/*.yaml
var challengeFS embed.FS

var challengeOrder = []string{"queue-by-name", "persistent", "queue-unseen", "queue-unchecked", "queue", "go-zookeeper"}

// A Challenge asks the learner to break a lock by scheduling its clients and injecting faults. Package check plays it.
// Its texts are in English.
type Challenge struct {
	Name       string `yaml:"-"`
	Title      string
	Goal       string
	Tags       []string
	Conclusion string `yaml:"conclude"` // shown after a win
	Lesson     string // the lesson about the lock's bug

	Lock    string         // name of a built-in recipe
	Clients int            // each acquires and releases the lock once
	Retries int            // number of times that a client starts over after an error
	Faults  map[string]int // the budget, keyed by the flags of "lockstep check"
}

// ChallengeNames returns the names of the challenges in teaching order.
func ChallengeNames() []string { return slices.Clone(challengeOrder) }

// ChallengeKey identifies a challenge in learning paths and progress files.
func ChallengeKey(name string) string { return "challenge:" + name }

// FindChallenge returns the challenge with the given name.
func FindChallenge(name string) (*Challenge, error) {
	if !slices.Contains(challengeOrder, name) {
		return nil, fmt.Errorf("unknown challenge %q%s; the challenges are %s", name,
			mistake.DidYouMean(mistake.Nearest(name, challengeOrder)), strings.Join(challengeOrder, ", "))
	}
	src, err := challengeFS.ReadFile("challenges/" + name + ".yaml")
	if err != nil {
		return nil, err
	}
	c := &Challenge{Name: name}
	return c, yaml.UnmarshalWithOptions(src, c, yaml.Strict())
}

// Plan returns the plan in which the challenge's clients compete for its lock.
func (c *Challenge) Plan() (*Plan, error) {
	s, err := ForLock(c.Lock)
	if err != nil {
		return nil, err
	}
	return s.Bind(map[string]string{"n": strconv.Itoa(c.Clients)})
}

// LessonPlan returns the plan of the lesson to which a win leads.
func (c *Challenge) LessonPlan() (*Plan, error) {
	s, err := Lesson(c.Lesson)
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}

// Page returns the name of the challenge's page on the site, without a suffix.
func (c *Challenge) Page() string { return challengePagePrefix + c.Name }

const challengePagePrefix = "challenge-"

// Link returns the address of the position after the given moves. site is the base URL of the pages, or "".
func (c *Challenge) Link(site string, moves []string) string {
	if site != "" {
		site = strings.TrimSuffix(site, "/") + "/"
	}
	return site + c.Page() + ".html#" + strings.Join(moves, ",")
}

// OpenChallenge returns the challenge with the given name, or the challenge and the moves of a [Challenge.Link].
func OpenChallenge(nameOrLink string) (*Challenge, []string, error) {
	name, fragment, _ := strings.Cut(strings.TrimSpace(nameOrLink), "#")
	if page, isPage := strings.CutPrefix(path.Base(name), challengePagePrefix); isPage {
		name, _, _ = strings.Cut(page, ".") // drops the language tag too
	}
	c, err := FindChallenge(name)
	if unescaped, err := url.PathUnescape(fragment); err == nil {
		fragment = unescaped
	}
	return c, strings.FieldsFunc(fragment, func(r rune) bool { return r == ',' }), err
}

// Next returns the name of the following challenge, or "" if c is the last.
func (c *Challenge) Next() string {
	if i := slices.Index(challengeOrder, c.Name); i+1 < len(challengeOrder) {
		return challengeOrder[i+1]
	}
	return ""
}
