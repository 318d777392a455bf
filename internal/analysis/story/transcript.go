package story

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// Requests formats the number of requests in total and by kind, as in "48 requests: 19 getChildren, 10 create, 10
// delete, 9 exists". Both maps are keyed by operation name, and requests["total"] holds the total.
func Requests(requests, failed map[string]int) string {
	total := storyText.N("requests", requests["total"], "n", Thousands(requests["total"]))
	if kinds := RequestKinds(requests, failed); kinds != "" {
		return i18n.WithLabel(total, kinds)
	}
	return total
}

// RequestKinds is like [Requests] without the total. It returns "" if there were no requests.
func RequestKinds(requests, failed map[string]int) string {
	var kinds []string
	for kind, n := range requests {
		if n > 0 && kind != "total" {
			kinds = append(kinds, kind)
		}
	}
	slices.SortFunc(kinds, func(a, b string) int {
		return cmp.Or(requests[b]-requests[a], strings.Compare(a, b))
	})
	for i, kind := range kinds {
		key := "requests.kind"
		if failed[kind] > 0 && kind != trace.Exists.String() { // the answer no is not a failure
			key += ".failed"
		}
		kinds[i] = storyText.N(key, requests[kind], "n", Thousands(requests[kind]), "op", Operation(kind), "failed", Thousands(failed[kind]))
	}
	return i18n.JoinClauses(kinds...)
}
