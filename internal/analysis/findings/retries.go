package findings

import (
	"regexp"
	"strings"

	"lockstep/trace"
)

// triesToArrive is the number of equal requests with which a client that never waits has arrived. Two are not enough, because a fair
// lock may read something twice before it joins the queue.
const triesToArrive = 3

// Tries lists the requests that one acquire has made, to detect a client that retries without waiting. It is a string so that the
// model checker, which must apply the same rule, can keep it in a comparable state.
type Tries string

// Add records a request, and reports whether the client has repeated it often enough to have arrived.
func (t *Tries) Add(request *trace.Msg) (hasArrived bool) {
	entry := "\x00" + tryKey(request) + "\x01"
	*t += Tries(entry)
	return strings.Count(string(*t), entry) >= triesToArrive
}

var (
	tokenNumber = regexp.MustCompile(`#[0-9]+`)
	anyNumber   = regexp.MustCompile(`[0-9]+`)
)

// tryKey identifies a request without the parts that change between tries, such as a token, a time or the data of a znode.
func tryKey(request *trace.Msg) string {
	if request.IsCommand() {
		return anyNumber.ReplaceAllString(request.Text, "")
	}
	return request.Op.String() + " " + tokenNumber.ReplaceAllString(request.Path, "#")
}
