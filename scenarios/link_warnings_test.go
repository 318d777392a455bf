package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

func TestEditedLinksAreExplained(t *testing.T) {
	for field, want := range map[string]string{
		"move=104+do+relase+c1":             `unknown move "relase c1" (did you mean release?)`,
		"move=14+do+giveup+c1":              "did you mean give up?",
		"move=14+inject+crahs+c1":           "did you mean crash?",
		"move=14+do+xyz":                    "expected release, go on,",
		"move=14+release+c1":                "as in 14+do+release+c1",
		"move=14+delay+c1+by+-5s":           "expected a duration from 0s to 1000h",
		"move=14+jump+clock+c1+by+2562047h": "expected a duration from -1000h to 1000h",
		"move=99999+crash+c1":               "the run ends earlier",
		"seed=2,seed=3":                     `the link: warning: the field "seed=2" has no effect`,
		"scenario=a.yaml":                   "another field of the link determines the run",
		"set=n=2,move=14+crash+c1,step=2":   "[]",
	} {
		rec, _, err := OpenLink(t.Context(), "lesson=queue,"+field, nil)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(rec.Plan.Warnings())
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", field, got, want)
		}
	}
}
