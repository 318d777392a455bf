package scenarios

import (
	"reflect"
	"strings"
	"testing"

	"lockstep/zk"
)

func TestRecipeGetsTheZnodesOfItsLesson(t *testing.T) {
	copyOf := func(base string) string {
		script, _, err := Scaffold(base, "mine.star")
		if err != nil {
			t.Fatal(err)
		}
		return script
	}
	epoch := []zk.Znode{{Path: "/epoch", Data: []byte("0")}}
	for _, test := range []struct {
		name, code string
		want       []zk.Znode
	}{
		{"copy of the lock", copyOf("controller"), epoch},
		{"copy of the repair", copyOf("controller-atomic"), epoch},
		{"copy of the solution", copyOf("controller-owner"), epoch},
		{"edited answer", strings.ReplaceAll(copyOf("controller-epoch"), "my.version", "my.expected"), epoch},
		{"file that loads the lock", `load("controller.star", "acquire", "release")`, epoch},
		{"copy with another path", strings.ReplaceAll(copyOf("controller"), "/epoch", "/term"), nil},
		{"other lock with that path", copyOf("standby") + `EPOCH = "/epoch"`, nil},
		{"lock whose lesson adds a foreign znode", copyOf("queue-by-name") + `ROOT = "/lock"`, nil},
	} {
		s, err := defaultScenario("mine.star", newRecipeFiles("", map[string]string{"mine.star": test.code}))
		if err != nil {
			t.Fatalf("%s: %v", test.name, err)
		}
		if got := mustBind(t, s, nil).World.Tree; !reflect.DeepEqual(got, test.want) {
			t.Errorf("%s: the initial znodes are %+v, want %+v", test.name, got, test.want)
		}
	}
}
