package scenarios

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/service"
	"lockstep/lock/resource"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
)

// fault parses the target and arguments of a fault step.
func (b *binder) fault(kind fault.Kind, n *yamltree.Node) fault.Fault {
	f := fault.Fault{Kind: kind}
	if b.rejectList(n, "one name, or a mapping such as {node: c1}") {
		return f
	}
	if meant := b.faultMeant(kind, n.Text); meant != "" && !b.inUntakenBranch {
		b.report(n, "a fault with more than a target needs a mapping", "")
		b.suggest(meant)
		return f
	}
	fields := map[string]*yamltree.Node{"node": n}
	if n.Kind == yamltree.Mapping {
		fields, _ = b.fieldsIn(guess.Fault, n, "the "+kind.String()+" fault", faultKeys(kind), "node")
	}
	if kind.Timed() && fields["by"] == nil {
		b.report(n, kind.String()+` requires the key "by"`, fmt.Sprintf("a mapping such as {node: %s, by: 50ms}", b.someClient()))
	}
	if node := fields["node"]; node != nil {
		f.Node = b.faultTarget(kind, node)
	}
	if from := fields["from"]; from != nil {
		f.Peer = b.peer(f, from)
	}
	if operation := fields["operation"]; operation != nil {
		f.Operation = b.operation(operation)
	}
	minBy := time.Duration(0)
	if !kind.Needs(fault.SetLatency) {
		minBy = -expression.MaxDuration
	}
	b.duration(fields["by"], minBy, &f.By)
	return f
}

// faultKeys returns the keys of a fault's mapping.
func faultKeys(kind fault.Kind) []string {
	keys := []string{"node"}
	if kind.OnLink() {
		keys = append(keys, "from")
	}
	if kind.Timed() {
		keys = append(keys, "by")
	}
	if kind == fault.DropReply {
		keys = append(keys, "operation")
	}
	return keys
}

// operation parses the operation whose reply a fault drops.
func (b *binder) operation(n *yamltree.Node) string {
	word, ok := b.word(n)
	switch recipe := b.plan.Recipe; {
	case !ok:
	case recipe != nil && !service.Of(recipe.On).Tree:
		b.reportIfTaken(n, fmt.Sprintf("the fault names an operation, but the lock uses %v", recipe.On), "a lock that uses ZooKeeper")
	case !slices.Contains(fault.Operations(), word):
		b.reportUnknown(n, "operation", word, fault.Operations())
	}
	return word
}

// faultTarget parses the node that a fault applies to.
func (b *binder) faultTarget(kind fault.Kind, n *yamltree.Node) string {
	word, ok := b.word(n)
	if !ok || word == TheHolder {
		return word
	}
	what, selectors, nodes := "client or server", []string{TheHolder, TheLeader, AllServers}, slices.Concat(b.plan.Processes, b.plan.Servers)
	if kind.ClientOnly() {
		what, selectors, nodes = "client", selectors[:1], b.plan.Processes
	}
	if !slices.Contains(selectors, word) {
		b.checkNodeName(n, what, word, selectors, nodes)
	}
	return word
}

// peer parses the other end of a faulty link. Every link has a server or the account at one end.
func (b *binder) peer(f fault.Fault, n *yamltree.Node) string {
	word, ok := b.word(n)
	if !ok {
		return ""
	}
	if word == f.Node {
		b.report(n, "both ends of the link are "+word, "")
		return word
	}
	nodes := b.plan.Servers
	if slices.Contains(b.plan.Servers, f.Node) {
		nodes = slices.Concat(b.plan.Servers, b.plan.Processes)
	} else if f.Kind == fault.Delay && b.plan.UsesAccount() {
		nodes = append(slices.Clip(nodes), resource.NameAmong(b.plan.Processes))
	}
	b.checkNodeName(n, "peer", word, nil, nodes)
	return word
}
