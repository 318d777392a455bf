package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"lockstep/scenarios/internal/whatif"
	"lockstep/trace/fault"
)

// fault reads what is broken, and who suffers it.
func (b *binder) fault(kind fault.Kind, n *node) fault.Fault {
	f := fault.Fault{Kind: kind}
	fields := map[string]*node{"node": n}
	if n.kind == mapping {
		known := []string{"node"}
		if kind.OnLink() {
			known = append(known, "from")
		}
		if kind.Timed() {
			known = append(known, "by")
		}
		fields, _ = b.fields(n, "the "+kind.String()+" fault", known, "node")
	}
	if kind.Timed() && fields["by"] == nil {
		b.wrong(n, kind.String()+` requires the key "by"`, fmt.Sprintf("a mapping such as {node: %s, by: 50ms}", cmp.Or(cmp.Or(b.plan.Processes...), "c1")))
	}
	if node := fields["node"]; node != nil {
		f.Node = b.suffers(kind, node)
	}
	if from := fields["from"]; from != nil {
		f.Peer = b.peer(f, from)
	}
	least := time.Duration(0)
	if kind == fault.JumpClock {
		least = -longestDuration
	}
	b.duration(fields["by"], least, &f.By)
	return f
}

// suffers reads the node of a fault.
func (b *binder) suffers(kind fault.Kind, n *node) string {
	word, ok := b.word(n)
	if !ok || word == TheHolder {
		return word
	}
	what, words, nodes := "client or server", []string{TheHolder, TheLeader, AllServers}, slices.Concat(b.plan.Processes, b.plan.Servers)
	if slices.Contains(whatif.ClientOnly, kind) {
		what, words, nodes = "client", words[:1], b.plan.Processes
	}
	if !slices.Contains(words, word) {
		b.named(n, what, word, words, nodes)
	}
	return word
}

// peer reads the other end of a faulty link. Only links to servers exist.
func (b *binder) peer(f fault.Fault, n *node) string {
	word, ok := b.word(n)
	if !ok {
		return ""
	}
	if word == f.Node {
		b.wrong(n, "both ends of the link are "+word, "")
		return word
	}
	nodes := b.plan.Servers
	if slices.Contains(b.plan.Servers, f.Node) {
		nodes = slices.Concat(b.plan.Servers, b.plan.Processes)
	}
	b.named(n, "peer", word, nil, nodes)
	return word
}
