package fault

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Words returns the names of all faults, indexed by [Kind].
func Words() (words []string) {
	for _, spec := range table {
		words = append(words, spec.Name)
	}
	return words
}

// Parse returns the kind of fault with the given name, and reports whether there is one.
func Parse(word string) (Kind, bool) {
	i := slices.Index(Words(), word)
	return Kind(i), i >= 0
}

// A Fault is a failure or a recovery to inject into one node or its links.
type Fault struct {
	Kind Kind
	Node string        // name of the target
	Peer string        // other end of the link, for link faults; "" means every server except the target
	By   time.Duration // added one-way latency for Delay; offset for JumpClock

	// Operation limits DropReply to the next request of one of the [Operations]. "" means the next request of any kind.
	// For Disconnect, "statement" means that a SQL write that waits for a lock outlives the connection.
	Operation string
}

// EndsFault reports whether f ends a failure, as opposed to causing one. That is true of a recovery, and of a delay of zero.
func (f Fault) EndsFault() bool {
	endsDelay := f.Kind == Delay && f.By <= 0
	return f.Kind.IsRecovery() || endsDelay
}

// Operations returns the ZooKeeper operations to which a DropReply fault can be limited, by their names in a trace.
func Operations() []string {
	return []string{"create", "delete", "exists", "get", "set", "get_children", "sync", "multi"}
}

// String returns the one-line form that [Read] parses, such as "cut c1 from zk", "delay c1 by 50ms" or
// "drop reply c1 for create".
func (f Fault) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%v %s", f.Kind, f.Node)
	if f.Kind.OnLink() && f.Peer != "" {
		fmt.Fprintf(&b, " from %s", f.Peer)
	}
	if f.Kind.Timed() {
		fmt.Fprintf(&b, " by %s", Duration(f.By))
	}
	if f.Operation != "" {
		fmt.Fprintf(&b, " for %s", f.Operation)
	}
	return b.String()
}

// Duration formats d without trailing zero units: 1h instead of 1h0m0s.
func Duration(d time.Duration) string {
	text := d.String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	return text
}

// Read parses a fault in the format of [Fault.String].
func Read(line string) (Fault, error) {
	for i, word := range Words() {
		rest, ok := strings.CutPrefix(line, word+" ")
		if !ok {
			continue
		}
		f := Fault{Kind: Kind(i), Node: strings.TrimSpace(rest)}
		if f.Kind.Timed() {
			node, by, ok := strings.CutLast(f.Node, " by ")
			d, err := time.ParseDuration(by)
			if !ok || err != nil {
				return f, fmt.Errorf("%s: missing or invalid duration (example: %s %s by 50ms)", line, word, node)
			}
			f.Node, f.By = node, d
		}
		if node, op, ok := strings.CutLast(f.Node, " for "); ok && f.Kind == DropReply {
			if slices.Contains(Operations(), op) {
				f.Node, f.Operation = node, op
			} else if isPath := strings.HasPrefix(node, "/"); !isPath { // a path may contain any word
				return f, fmt.Errorf("%s: unknown operation %q; available operations: %s", line, op, strings.Join(Operations(), ", "))
			}
		}
		if node, ok := strings.CutSuffix(f.Node, " for statement"); ok && f.Kind == Disconnect {
			f.Node = node
			f.Operation = "statement"
		}
		if node, peer, ok := strings.CutLast(f.Node, " from "); ok && f.Kind.OnLink() {
			f.Node, f.Peer = node, peer
		}
		if f.Node != "" {
			return f, nil
		}
	}
	return Fault{}, fmt.Errorf("%q: expected a fault and a target, such as \"cut c1\"; available faults: %s", line, strings.Join(Words(), ", "))
}
