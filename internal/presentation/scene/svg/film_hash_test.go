package svg

import (
	"fmt"
	"testing"
)

// A long run has many versions of one shape, such as its caption. Storing one must not compare it with all the others.
func TestFilmTellsVersionsOfShapeApart(t *testing.T) {
	const versions = 1000
	f := NewFilm(Wide)
	for i := range 2 * versions {
		f.store([]Element{group("caption", "caption", title(fmt.Sprint(i%versions)))})
	}
	if len(f.Shapes) != versions || len(f.byHash) != versions {
		t.Errorf("%d versions made %d shapes with %d hashes", versions, len(f.Shapes), len(f.byHash))
	}
}
