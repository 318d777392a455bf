package main

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"lockstep/internal/i18n/search"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

func TestErrorsQuoteOnlyTheStartOfAnArgument(t *testing.T) {
	tier.Slow(t)
	const end = "theend"
	long := strings.Repeat("qzx 锁\"wv ", 500) + end
	for _, line := range []string{
		"ARG", "run ARG", "play ARG", "check ARG", "verify ARG", "page ARG", "challenge ARG", "shell ARG", "help ARG", "list ARG",
		"ensemble ARG", "compare ARG", "compare herd ARG", "run herd ARG", "run ARG.yaml", "list --find ARG", "list --find=ARG",
		"run herd --ARG", "run herd --seed ARG", "run herd --set ARG=1", "run herd --set n=ARG",
		"check --exercise ARG testdata/causes/ticket.star", "--lang ARG",
	} {
		t.Run(line, func(t *testing.T) {
			args := strings.Fields(line)
			for i := range args {
				args[i] = strings.ReplaceAll(args[i], "ARG", long)
			}
			if text, _ := combinedOutput(t, args...); !strings.Contains(text, "qzx") || strings.Contains(text, end) || !utf8.ValidString(text) {
				t.Errorf("want the start of the argument alone, got:\n%s", text)
			}
		})
	}
}

func TestErrorsQuoteOnlyTheFirstOfManyArguments(t *testing.T) {
	tier.Slow(t)
	const end = "theend"
	words := append(slices.Repeat([]string{"qzx"}, 500), end)
	for _, line := range []string{"new", "run", "play", "page", "check", "record", "ctl", "ctl delay", "ctl delay all by"} {
		text, _ := combinedOutput(t, append(strings.Fields(line), words...)...)
		if !strings.Contains(text, "qzx") || strings.Contains(text, end) {
			t.Errorf("%s: want the first arguments alone, got:\n%s", line, text)
		}
	}
}

func TestOnlyTheStartOfAnArgumentIsSearchedFor(t *testing.T) {
	start := "deadlock" + strings.Repeat(" ", search.MaxQueryLength)
	if got, want := scenarios.SearchIndex().Lessons(start+"redis failover"), scenarios.SearchIndex().Lessons("deadlock"); len(want) == 0 || !reflect.DeepEqual(got, want) {
		t.Errorf("found %v, want %v", got, want)
	}
	wide := strings.Repeat("锁", search.MaxQueryLength)
	if got, want := searchedArguments([]string{"a", wide, "b"}), []string{"a", wide[2*len("锁"):]}; !slices.Equal(got, want) {
		t.Errorf("searched for %q, want %q", got, want)
	}
	if got := mistake.Nearest(wide, scenarios.Names()); got != "" {
		t.Errorf("a long word is taken for a misspelling of %s", got)
	}
}

func TestSuggestedCommandKeepsALongLink(t *testing.T) {
	link := "scenario=mine.yaml,files=" + strings.Repeat("A", 2*maxQuotedLength)
	text := "for plain text, use: lockstep run " + link + " --step"
	if got := abridgeArguments(text, []string{"play", link}); got != text {
		t.Errorf("got %q, want %q", got, text)
	}
}
