package recipe_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

func TestSlashWarnings(t *testing.T) {
	// Each ^ marks a name that must get the warning.
	for _, marked := range []string{
		`create(^"/lock-", EPHEMERAL_SEQUENTIAL); sorted(children())`,
		`create(^"/lock-%s-" % my.name, ephemeral = True, sequence = True); get_children(my.lock)`,
		`my.mark = "/lock-" + unique() + "-"; retry(create, ^my.mark, EPHEMERAL_SEQUENTIAL); retry(watch_children)`,
		`create("counter", PERSISTENT); create(^"/n", EPHEMERAL_SEQUENTIAL); children()`,
		`create("lock-node", EPHEMERAL); delete(^"/lock-node")`,
		`create(^"/owner", EPHEMERAL); watch("owner")`,
		`my.place = create("lock-", EPHEMERAL_SEQUENTIAL); watch(^"/" + children()[0]); delete(^"/" + my.place)`,

		`create("/owner", EPHEMERAL); watch("/owner"); delete("/owner")`,
		`my.place = create("/n-", EPHEMERAL_SEQUENTIAL); children("/"); delete("/" + my.place)`,
		`create("/waiting-" + my.name, EPHEMERAL); create("lock-", EPHEMERAL_SEQUENTIAL); children()`,
		`create("/token-", PERSISTENT_SEQUENTIAL); create("lock-", EPHEMERAL_SEQUENTIAL); children()`,
		`create("/lock/n-", EPHEMERAL_SEQUENTIAL); children()`,
		`create("/lock" + "/n-", EPHEMERAL_SEQUENTIAL); children()`,
		`create(my.lock + "/n-", EPHEMERAL_SEQUENTIAL); children()`,
		`create("active", EPHEMERAL); get("/epoch")`,
		`transaction().create("n-", EPHEMERAL_SEQUENTIAL); create("/token-", PERSISTENT_SEQUENTIAL); children()`,
	} {
		line := "def f(my): " + marked
		var got, want []int
		for strings.Contains(line, "^") {
			want = append(want, strings.Index(line, "^")+1)
			line = strings.Replace(line, "^", "", 1)
		}
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: line}, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, w := range r.Warnings() {
			if strings.Contains(w.Found, "remove the slash") {
				got = append(got, w.Column)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: warnings in columns %v, want %v", marked, got, want)
		}
	}
}
