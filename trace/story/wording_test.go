package story

import (
	"path"
	"strings"
	"testing"

	"lockstep/internal/fact"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// messageOf reports whether key, without its prefix, is a form or variant of the kind's message.
func messageOf(kind *fact.Kind, key string) bool {
	key, _, _ = strings.Cut(strings.Replace(key, "[one]", "", 1), "@")
	key = strings.TrimSuffix(key, ".effect")
	matches := func(key string) bool { ok, _ := path.Match(kind.Name, key); return ok }
	for action := fact.Waits; action <= fact.SendsOther; action++ {
		if matches(strings.TrimSuffix(key, "."+action.String())) {
			return true
		}
	}
	return false
}

func TestKindsAndMessagesCorrespond(t *testing.T) {
	used := map[*fact.Kind]bool{fact.Narration: true, fact.Situation: true}
	tr := trace.New(true)
	c1 := tr.AddNode("c1", trace.Process)
	tr.Add(&trace.Event{Kind: trace.Wait, Node: c1, Peer: trace.NoNode, Cause: -1})
	w, sample := wording{Teller{Catalogue: English}, cursorAtEnd(tr)}, &fact.Fact{Who: []trace.Node{c1}, Deposit: &fact.Deposit{}}
	for key, template := range i18n.Area("narration").English() {
		key = strings.TrimPrefix(key, "why.")
		if strings.HasPrefix(key, "fragment.") {
			continue
		}
		found := false
		for _, kind := range fact.Kinds {
			if messageOf(kind, key) {
				used[kind], found = true, true
			}
		}
		if !found {
			t.Errorf("no kind of fact has the message %s", key)
		}
		_, placeholders := i18n.Expand[string](template)
		for _, name := range placeholders {
			if strings.Contains(w.value(sample, name), "{") {
				t.Errorf("%s: unknown placeholder {%s}", key, name)
			}
		}
	}
	for _, kind := range fact.Kinds {
		if !used[kind] {
			t.Errorf("the kind %s has no message", kind.Name)
		}
	}
	for _, kind := range fault.Kinds() {
		if key := "why.injected." + strings.ReplaceAll(kind.String(), " ", "_"); !English.has(key) {
			t.Errorf("no message %s", key)
		}
	}
}

func TestTextKeepsEssentialFacts(t *testing.T) {
	long := strings.TrimSpace(strings.Repeat("word ", maxCriticalWords-4)) + "."
	for _, c := range []struct {
		name    string
		reasons Reasons
		limit   int
		want    string
	}{
		{"all fit", Reasons{{"A.", "", fact.Detail, 0}, {"B in full.", "B.", fact.Essential, 0}}, 2, "A. B in full."},
		{"limit", Reasons{{"A in full.", "A.", fact.Essential, 0}, {"B.", "", fact.Critical, 0}, {"C in full.", "C.", fact.Essential, 0}}, 1, "A. C in full."},
		{"too long", Reasons{{"A is told in full.", "A.", fact.Essential, 0}, {long, "B.", fact.Essential, 0}}, 4, "A. " + long},
		{"lesser fact yields", Reasons{{"A.", "", fact.Detail, 0}, {long, "", fact.Major, 0}, {"C is told in full.", "C.", fact.Essential, 0}}, 4, "C is told in full."},
		{"a later critical fact is the outcome", Reasons{{"A is told in full.", "A.", fact.Essential, 0}, {long, "", fact.Critical, 1}}, 4, "A. " + long},
		{"only fact", Reasons{{long + " " + long, "", fact.Minor, 0}}, 1, long + " " + long},
	} {
		if got := c.reasons.Text(c.limit); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
