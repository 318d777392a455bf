package recipe_test

import (
	"testing"

	"lockstep/internal/recipe"
)

func TestClaim(t *testing.T) {
	for _, test := range []struct {
		acquire, own, name string
		line               int
	}{
		{`my.node = create("锁-", EPHEMERAL_SEQUENTIAL)`, "my.node", `"锁-"`, 2},
		{`my.node = attempt(create, "a" + my.name[1:], EPHEMERAL_SEQUENTIAL)`, "my.node", `"a" + my.name[1:]`, 2},
		{"my.node = create(\"a\", EPHEMERAL_SEQUENTIAL)\n    my.node = create(\"a\", EPHEMERAL_SEQUENTIAL)", "my.node", `"a"`, 0},
		{`create("owner", EPHEMERAL)`, `"owner"`, `"owner"`, 2},
		{`my.node = create("owner", EPHEMERAL)`, `"owner"`, `"owner"`, 0},

		{acquire: `node = create("a", EPHEMERAL_SEQUENTIAL)`},
		{acquire: `my.node = create("queue/a", EPHEMERAL_SEQUENTIAL)`},
		{acquire: "my.path = my.lock + \"/a\"\n    my.node = create(my.path, EPHEMERAL_SEQUENTIAL)"},
		{acquire: `create("owner", PERSISTENT)`},
		{acquire: `create(my.name, EPHEMERAL)`},
		{acquire: "create(\"a\", EPHEMERAL)\n    create(\"b\", EPHEMERAL)"},
		{acquire: "my.node = create(\"a\",\n        EPHEMERAL_SEQUENTIAL)"},
	} {
		text := "def acquire(my):\n    " + test.acquire + "\n\ndef release(my):\n    pass\n"
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: text}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Claim(); got.Own != test.own || got.Name != test.name || got.Line != test.line {
			t.Errorf("%s: got %+v, want %s, %s and line %d", test.acquire, got, test.own, test.name, test.line)
		}
	}
}
