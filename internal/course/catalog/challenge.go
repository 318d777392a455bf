package catalog

import (
	"embed"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/goccy/go-yaml"

	"lockstep/internal/text/mistake"
)

//go:embed challenges/*.yaml challenges/*.star
var challengeFS embed.FS

// challengeOrder follows the course, so that no challenge comes before the ideas that it needs.
var challengeOrder = []string{"no-lock", "persistent", "queue-unchecked", "queue-unseen", "queue", "last-check", "orphan",
	"queue-by-name", "one-znode"}

// A Challenge asks the learner to break a lock by scheduling its clients and injecting faults. Package check plays it.
// Its texts are in English.
type Challenge struct {
	Name       string `yaml:"-"`
	Title      string
	Goal       string
	Tags       []string
	Conclusion string `yaml:"conclude"` // shown after a win
	Lesson     string // the lesson about the lock's bug, or ""

	Lock    string         // name of a built-in recipe, or "" if the clients use no lock
	Clients int            // each acquires and releases the lock once
	Retries int            // number of times that a client starts over after an error
	Faults  map[string]int // the budget, keyed by the flags of "lockstep check"

	// Code, if not empty, replaces Lock. It is the file NAME.star: the lock in as few lines as the challenge's faults
	// allow. Comments explain its notation, and a "# bug:" comment marks the line at fault.
	Code string `yaml:"-"`
	// Job, if not nil, lists the tasks of each client, such as "acquire" and "read".
	Job []string
}

// ChallengeNames returns the names of the challenges in teaching order.
func ChallengeNames() []string { return slices.Clone(challengeOrder) }

// ChallengeKey identifies a challenge in learning paths and progress files.
func ChallengeKey(name string) string { return "challenge:" + name }

// FindChallenge returns the challenge with the given name. It also finds released challenges that are no longer listed.
func FindChallenge(name string) (*Challenge, error) {
	src, err := challengeFS.ReadFile("challenges/" + name + ".yaml")
	if err != nil {
		return nil, fmt.Errorf("unknown challenge %q%s; the challenges are %s", name,
			mistake.DidYouMean(mistake.Nearest(name, challengeOrder)), strings.Join(challengeOrder, ", "))
	}
	code, _ := challengeFS.ReadFile("challenges/" + name + ".star") // optional
	c := &Challenge{Name: name, Code: string(code)}
	return c, yaml.UnmarshalWithOptions(src, c, yaml.Strict())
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
	fragment = strings.TrimRightFunc(fragment, isNotAlphanumeric) // punctuation from the sentence around the link
	return c, strings.FieldsFunc(fragment, func(r rune) bool { return r == ',' }), err
}

func isNotAlphanumeric(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// Next returns the name of the following challenge, or "" if c is the last or is not listed.
func (c *Challenge) Next() string {
	if i := slices.Index(challengeOrder, c.Name); i >= 0 && i+1 < len(challengeOrder) {
		return challengeOrder[i+1]
	}
	return ""
}
