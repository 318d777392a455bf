package catalog_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/catalog"
)

func TestOpenChallenge(t *testing.T) {
	moves := []string{"c1.request", "c1.lost-reply"}
	link := (&catalog.Challenge{Name: "go-zookeeper"}).Link("https://example.com/locks/", moves)
	for _, text := range []string{link, strings.Replace(link, ".html", ".zh.html?a=b", 1), strings.ReplaceAll(link, ",", "%2C") + "\r\n",
		"go-zookeeper#c1.request,c1.lost-reply,", link + ".", "(" + link + "),", link + "%3E%E3%80%82"} {
		if c, got, err := catalog.OpenChallenge(text); err != nil || c.Name != "go-zookeeper" || !slices.Equal(got, moves) {
			t.Errorf("%q: got %v, %v, %v", text, c, got, err)
		}
	}
	for _, text := range []string{"persistant", "", "queue.star", "../lessons/queue", "https://example.com/queue.html#lesson=queue"} {
		if _, _, err := catalog.OpenChallenge(text); err == nil || !strings.Contains(err.Error(), "the challenges are") {
			t.Errorf("%q: got the error %v", text, err)
		}
	}
}
