package scenarios

import (
	"strings"
	"testing"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// checkLink verifies that the link of r reproduces the run and the step. It returns the opened run and the link.
func checkLink(t *testing.T, r *Recording, step int) (*Recording, string) {
	t.Helper()
	link, err := r.Link(step)
	if err != nil {
		t.Fatal(err)
	}
	if strings.Trim(link, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.,=-_+%") != "" {
		t.Errorf("link %s has characters that a shell or chat program may change", link)
	}
	again, at, err := OpenLink(t.Context(), "https://example.org/x.html#"+link, nil)
	if err != nil {
		t.Fatalf("%s: %v", link, err)
	}
	if n, differ := trace.Difference(r.Trace, again.Trace); differ {
		t.Errorf("%s: the run diverges at event %d", link, n)
	}
	if at != step {
		t.Errorf("%s: got step %d, want %d", link, at, step)
	}
	return again, link
}

// A link reproduces the run and the step, including parameter values, moves and an edited lock.
func TestLinkRoundTrip(t *testing.T) {
	r := recordLesson(t, "queue", map[string]string{"n": "3"})
	if _, link := checkLink(t, r, 4); link != "lesson=queue,edition=2,set=n=3,step=4" {
		t.Errorf("the link is %s", link)
	}
	branch, err := r.Branch(t.Context(), FaultAt(r.Steps()[2].End, FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	branch, err = branch.Branch(t.Context(), PickAt(branch.Steps()[4].End, Pick{Node: NextStep}), nil)
	if err != nil {
		t.Fatal(err)
	}
	if again, link := checkLink(t, branch, 5); again.Parent == nil || !strings.Contains(link, "+crash+c1,move=") {
		t.Errorf("%s opens a run without the moves", link)
	}

	r = recordLesson(t, "predecessor-died", nil)
	script := strings.Replace(r.Plan.Recipe.Inlined(), "    if at > 0:", "    if at > 1:", 1)
	plan, err := r.Plan.WithScript("mine.star", script)
	if err != nil {
		t.Fatal(err)
	}
	changed, at, err := r.WithPlan(t.Context(), plan, nil)
	if err != nil || at < 0 || changed.Stopped != nil {
		t.Fatalf("WithPlan: got divergence at %d, error %v", at, err)
	}
	again, link := checkLink(t, changed, 5)
	if !strings.HasPrefix(link, "lesson=predecessor-died,edition=2,lock=mine.star,move=") || len(link) > 2000 {
		t.Errorf("the link has %d characters: %s", len(link), link)
	}
	if again.Plan.Recipe.Inlined() != script || again.Origin().Plan.Recipe.Inlined() == script {
		t.Error("want the edited lock in the run and the original lock in its origin")
	}
	second, err := again.Plan.WithScript("mine.star", script+"# more\n")
	if err != nil {
		t.Fatal(err)
	}
	if more, _, err := again.WithPlan(t.Context(), second, nil); err != nil {
		t.Fatal(err)
	} else {
		checkLink(t, more, 1)
	}
}

// TestInvalidLinks checks the errors for links that cannot be opened.
func TestInvalidLinks(t *testing.T) {
	bomb := pack(make([]byte, 100<<20))
	for link, want := range map[string]string{
		"":                                        `invalid link field ""; expected KEY=VALUE`,
		"https://example.org/herd.html":           `where KEY is lesson`,
		"step=3":                                  "the link has no lesson, scenario or run; expected a link such as lesson=queue,set=n=3,step=12",
		"lesson=herb":                             "did you mean herd?",
		"lesson=herd,set=n=many":                  `parameter n: invalid value "many"; expected an integer`,
		"lesson=herd,set=n":                       "parameter n",
		"lesson=herd,seed=-1":                     `invalid link field "seed=-1": `,
		"lesson=herd,step=x":                      `invalid link field "step=x": `,
		"lesson=herd,move=x":                      "expected an event number",
		"lesson=herd,move=5+burn+c1":              `unknown move "burn c1"`,
		"lesson=herd,move=5+crash+c9":             "c9",
		"lesson=herd,move=5+take+at+c9":           "c9",
		"lesson=herd,lock=x.star":                 "x.star",
		"lesson=herd,files=%%%":                   "invalid URL escape",
		"lesson=herd,files=" + pack([]byte("[]")): "cannot unmarshal",
		"lesson=herd,files=" + bomb:               "more than 2 MB",
		"run=" + bomb:                             "more than 2 MB",
		"scenario=x.yaml":                         `the link refers to scenario "x.yaml" but does not contain it`,
		"run=" + pack([]byte("no run")):           "line 1",
		"lesson=herd," + strings.Repeat("x", maxLinkBytes):        "the limit is 1024",
		"lesson=herd" + strings.Repeat(",move=5", maxLinkMoves+1): "at most 1000 moves",
	} {
		_, _, err := OpenLink(t.Context(), link, nil)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80s: %v, want %q", link, err, want)
		}
	}
}

func TestIsLink(t *testing.T) {
	for text, want := range map[string]bool{
		"herd": false, "mine.yaml": false, "#lesson=herd": true, "lesson=herd": true, "https://example.org/herd.html#lesson=herd,step=2": true,
		"./a#b.yaml": false, "a=b.yaml": false, "-": false,
	} {
		if IsLink(text) != want {
			t.Errorf("%s: want %v", text, want)
		}
	}
}

func FuzzLink(f *testing.F) {
	f.Add("lesson=queue,set=n=3,move=57+crash+c1,move=60+take+at+c1+from+zk,move=70,step=12,seed=7")
	f.Add("lesson=queue,move=104+do+crash+c3,move=150+do+give+up+c2,move=160+do+wait+1.5s,move=170+do+start+c6")
	f.Add("lesson=queue,move=104+do+delete+%2Flock%2Flock-0000000000,move=130+do+release+c2,move=140+do+go+on+c1")
	f.Add("scenario=a.yaml,files=" + pack([]byte(`{"a.yaml":"title: x"}`)))
	f.Fuzz(func(t *testing.T, text string) {
		l, err := parseLink(text)
		if err != nil {
			return
		}
		again, err := parseLink(l.String())
		if err != nil {
			t.Fatalf("%q becomes %q: %v", text, l.String(), err)
		}
		if again.String() != l.String() {
			t.Errorf("%q becomes %q, and then %q", text, l.String(), again.String())
		}
	})
}
