package recipe

import (
	"io/fs"
	"testing"
)

// An inlined recipe loads no files, and inlining it again changes nothing. A test in package scenarios checks that it
// also behaves like the original.
func TestInlinedIsIdempotent(t *testing.T) {
	for _, r := range Recipes() {
		inlined := r.Inlined()
		reread, err := Read("mine.star", openFiles(map[string]string{"mine.star": inlined}))
		if err != nil {
			t.Errorf("%s: %v\n%s", r.Name, err, inlined)
			continue
		}
		if len(reread.Sources) != 1 || reread.Inlined() != inlined {
			t.Errorf("%s: %d files\n%s\nbecomes\n%s", r.Name, len(reread.Sources), inlined, reread.Inlined())
		}
	}
}

// openFiles returns an Open function that reads from a map of file names to contents.
func openFiles(texts map[string]string) Open {
	return func(file string) (string, error) {
		text, ok := texts[file]
		if !ok {
			return "", fs.ErrNotExist
		}
		return text, nil
	}
}

// Globals with the same name in different files remain distinct.
func TestInlinedResolvesNameClashes(t *testing.T) {
	r, err := Read("mine.star", openFiles(map[string]string{
		"mine.star": `load("other.star", get = "acquire", "release")

mark = "mine-"

def acquire(my):
    get(my)
    return mark

def start(my):
    helper = 1
`,
		"other.star": `mark = "other-"

def start(name):
    return helper(name) + mark # mark

def helper(name):
    return name

def acquire(my):
    create(start("a"), EPHEMERAL)

def release(my):
    delete(start("a"))
`}))
	if err != nil {
		t.Fatal(err)
	}
	const want = `mark = "mine-"

# Called to request the lock. The client holds the lock when this returns.
def acquire(my):
    get(my)
    return mark

# Called once, before the first acquire.
def start(my):
    helper = 1

mark_too = "other-"

def start_too(name):
    return helper_too(name) + mark_too # mark

def helper_too(name):
    return name

def get(my):
    create(start_too("a"), EPHEMERAL)

# Called to release the lock.
def release(my):
    delete(start_too("a"))
`
	if got := r.Inlined(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
