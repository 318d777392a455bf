package recipes

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/recipe"
)

func TestMisspelledNames(t *testing.T) {
	for code, want := range map[string]string{
		"inorder = True":      "in_order",
		"IN_ORDER = True":     "in_order",
		"inOrder = 1":         "in_order",
		"in_ordre = True":     "in_order",
		"fifo = True":         "in_order",
		"place = 3":           "places",
		"permits = 3":         "places",
		"fualty = True":       "faulty",
		`mode = ["read"]`:     "modes",
		`servce = "redis"`:    "service",
		"def hold(my): pass":  "holds",
		"def Share(my): pass": "share",

		"in_order = True\nfifo = True":             "",
		"PLACES = 3\ndef f(my): pause(PLACES)":     "",
		"SERVER = 'redis'\ndef f(my): get(SERVER)": "",
		"def hold(my): pass\ndef f(my): hold(my)":  "",
		`place = "a"`:           "",
		"def restart(my): pass": "",
		"unused = True":         "",
	} {
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: code + "\ndef acquire(my): pass\ndef release(my): pass\n"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, w := range r.Warnings() {
			got += w.Found[strings.LastIndex(w.Found, " ")+1:]
		}
		if got != want {
			t.Errorf("%s: got %v, want a suggestion of %q", code, r.Warnings(), want)
		}
	}
}

func TestQuotedFlags(t *testing.T) {
	for mode, warns := range map[string]bool{
		`"EPHEMERAL|SEQUENTIAL"`:         true,
		`"sequential ephemeral"`:         true,
		`"sequential"`:                   true,
		`"ephemeral owner"`:              false,
		`"sequential", ephemeral = True`: false,
	} {
		r, err := recipe.Parse(recipe.Source{File: "mine.star", Text: withHelpers(`create("a", ` + mode + ")")}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(r.Warnings()); strings.Contains(got, "not its mode") != warns {
			t.Errorf("%s: got %s", mode, got)
		}
	}
}
