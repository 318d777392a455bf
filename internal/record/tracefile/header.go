package tracefile

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"

	"lockstep/trace"
)

// header is the second line of a file. Fields may be added without a new format version if older readers can safely
// ignore them.
type header struct {
	Events   int             `json:"events"`          // number of events
	Locks    map[string]int  `json:"locks"`           // number of permits of each lock
	Limit    int             `json:"limit,omitempty"` // permits of the only lock, before version 3
	Nodes    []node          `json:"nodes"`
	Names    trace.EnumNames `json:"names"`
	Metadata json.RawMessage `json:"about"`

	version int // format version of the file
}

type node struct {
	Name string `json:"name"`
	Role string `json:"role"`
}

const headerLocation = "line 2"

// legacyLock is the name of the only lock in files before version 3.
const legacyLock = "/lock"

const maxLocks = 1000

func newHeader(t *trace.Trace, about any) (*header, error) {
	raw, err := json.Marshal(about)
	if err != nil {
		return nil, err
	}
	h := &header{Events: t.Len(), Locks: t.Permits, Nodes: []node{}, Names: trace.AllEnumNames(), Metadata: raw}
	for _, n := range t.Nodes {
		h.Nodes = append(h.Nodes, node{n.Name, n.Role.String()})
	}
	return h, nil
}

// marshal encodes the header as a line of JSON.
func (h *header) marshal() ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(h); err != nil {
		return nil, err
	}
	if b.Len() > maxHeaderSize {
		return nil, &Error{headerLocation, fmt.Sprintf("%d bytes", b.Len()), fmt.Sprintf("at most %d", maxHeaderSize)}
	}
	return b.Bytes(), checkStrings(b.Bytes())
}

// parseHeader decodes and validates the header line.
func parseHeader(line []byte, version int) (*header, error) {
	h := &header{version: version}
	if err := json.Unmarshal(line, h); err != nil {
		return nil, &Error{headerLocation, err.Error(), "a JSON header"}
	}
	if err := checkStrings(line); err != nil {
		return nil, err
	}
	if version < 3 {
		h.Locks = map[string]int{legacyLock: h.Limit}
	}
	type count struct {
		label       string
		n, min, max int
	}
	counts := []count{{"events", h.Events, 0, MaxEvents}, {"nodes", len(h.Nodes), 1, maxNodes}, {"locks", len(h.Locks), 0, maxLocks}}
	for _, permits := range slices.Sorted(maps.Values(h.Locks)) {
		counts = append(counts, count{"lock permits", permits, 1, math.MaxInt32})
	}
	for _, c := range counts {
		if c.n < c.min || c.n > c.max {
			return nil, &Error{headerLocation, fmt.Sprintf("%s: %d", c.label, c.n), fmt.Sprintf("a value from %d to %d", c.min, c.max)}
		}
	}
	return h, nil
}

// checkStrings returns an error if a string in the JSON line contains unprintable characters.
func checkStrings(line []byte) error {
	d := json.NewDecoder(bytes.NewReader(line))
	d.UseNumber() // a valid number, such as 1e999, need not fit a float64
	for {
		token, err := d.Token()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return &Error{headerLocation, err.Error(), "a JSON header"}
		}
		if text, ok := token.(string); ok && hasUnprintable(text) {
			return &Error{headerLocation, "invalid string " + quote(text), "no control characters"}
		}
	}
}

// newTrace returns an empty trace with the header's nodes and locks.
func (h *header) newTrace() (*trace.Trace, error) {
	t := trace.New(true)
	if h.Locks != nil {
		t.Permits = h.Locks
	}
	for _, n := range h.Nodes {
		role := slices.Index(trace.AllEnumNames().Role, n.Role)
		if role < 0 {
			return nil, &Error{headerLocation, fmt.Sprintf("unknown node role %s", quote(n.Role)), "process or server"}
		}
		if _, duplicate := t.NodeNamed(n.Name); duplicate {
			return nil, &Error{headerLocation, fmt.Sprintf("duplicate node %s", quote(n.Name)), "unique names"}
		}
		t.AddNode(n.Name, trace.Role(role))
	}
	return t, nil
}
