package screenlaws

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/text/cells"
	"lockstep/trace"
)

// The rooms for calls in which the laws hold: those of a terminal's text at 80×24, if it is full or has space, and at 140×40.
var callRooms = []struct{ width, rows int }{{76, 1}, {76, 4}, {136, 4}}

// requestsAreListed states that every request appears on the screen that first counts it, unless the calls say that they omit it.
// It adds up the lines as a learner would, and so expects them in English.
func (s *screen) requestsAreListed() (violations []string) {
	if !s.picture.UsesCommands {
		return nil
	}
	before := s.cursor.Trace().Cursor()
	before.Seek(s.seen)
	counted := s.picture.Requests - before.State().Counts.Total()
	for _, room := range callRooms {
		lines := scene.CallsOf(s.picture).Lines(room.rows, func(line string) bool { return cells.Width(line) <= room.width })
		if sum := AddUpCalls(lines); sum != counted {
			violations = append(violations, fmt.Sprintf("the total grows by %d requests, but the calls add up to %d: %q", counted, sum, lines))
		}
	}
	return violations
}

// callsAreNew states that the calls count only requests that have been sent since the previous screen, and none twice.
func (s *screen) callsAreNew() (violations []string) {
	isCounted := map[int]bool{}
	for _, n := range scene.CallsOf(s.picture).Sent() {
		e := s.cursor.At(n)
		isRequest := e.Kind == trace.Send && e.Msg.Class == trace.Request
		if !isRequest || n < s.seen || n >= s.cursor.N() || isCounted[n] {
			violations = append(violations, fmt.Sprintf("the calls count event %d, which is no new request", n))
		}
		isCounted[n] = true
	}
	return violations
}

var (
	unlistedNote = regexp.MustCompile(`^([\d,]+) (?:routine )?requests? not listed$`)
	sendersLabel = regexp.MustCompile(`^(?:(\d+) clients|([^ ]+(?:, [^ ]+)*)): `)
	brokenCall   = regexp.MustCompile(`;  {6}`) // precedes a line that continues a call
	repetitions  = regexp.MustCompile(` ×(\d+)(?: →|$)`)
	serverList   = regexp.MustCompile(`\((r\d+(?: r\d+)*)\)`) // the Redis servers that have given one reply
)

// AddUpCalls returns the number of new requests for which English lines of calls stand.
func AddUpCalls(lines []string) (sum int) {
	senders := 0
	for call := range strings.SplitSeq(brokenCall.ReplaceAllString(strings.Join(lines, "; "), " "), "; ") {
		call = strings.TrimSpace(call)
		if m := unlistedNote.FindStringSubmatch(call); m != nil {
			sum += number(m[1])
			continue
		}
		if m := sendersLabel.FindStringSubmatch(call); m != nil {
			senders = max(number(m[1]), 1+strings.Count(m[2], ", "))
			call = strings.TrimPrefix(call, m[0])
		}
		if call != "" && !strings.HasPrefix(call, "earlier ") {
			sum += senders * requestsOfOneSender(call)
		}
	}
	return sum
}

func requestsOfOneSender(call string) int {
	servers := 0
	for _, m := range serverList.FindAllStringSubmatch(call, -1) {
		servers += len(strings.Fields(m[1]))
	}
	times := 1
	if m := repetitions.FindStringSubmatch(call); m != nil {
		times = number(m[1])
	}
	return times * max(1, servers)
}

// number returns the value of some digits, or 0 if there are none.
func number(digits string) int {
	n, _ := strconv.Atoi(strings.ReplaceAll(digits, ",", ""))
	return n
}
