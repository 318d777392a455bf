package story

import (
	"path"
	"strings"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// messageOf reports whether key, without its prefix, is a form or variant of the kind's message.
func messageOf(kind *fact.Kind, key string) bool {
	key, _, _ = strings.Cut(strings.Replace(key, "[one]", "", 1), "@")
	key = strings.TrimSuffix(key, ".tick")
	matches := func(key string) bool { ok, _ := path.Match(kind.Name, key); return ok }
	for _, action := range []fact.Action{fact.Waits, fact.Holds, fact.Lists, fact.Creates, fact.Enqueues, fact.SendsOther} {
		if matches(strings.TrimSuffix(key, "."+string(action))) {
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
	w, sample := wording{Narrator{}, cursorAtEnd(tr)}, &fact.Fact{Who: []trace.Node{c1}, Deposit: &fact.Deposit{}}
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
		if key := "why.injected." + strings.ReplaceAll(kind.String(), " ", "_"); !english.Has(key) {
			t.Errorf("no message %s", key)
		}
	}
}

func TestTextKeepsEssentialFacts(t *testing.T) {
	reasons := Reasons{{text: "A in full.", brief: "A."}, {text: "Detail."}, {text: "Cause.", brief: "Cause."}, {text: "B in full.", brief: "B."}}
	for limit, want := range []string{"A. Cause. B.", "A. Cause. B in full.", "A. Cause. B in full.", "A. Detail. Cause. B in full.", reasons.String()} {
		if got := reasons.Text(limit); got != want {
			t.Errorf("limit %d: got %q, want %q", limit, got, want)
		}
	}
}
