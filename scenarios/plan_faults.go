package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/record/label"
	"lockstep/internal/service"
	"lockstep/internal/service/account"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace/fault"
)

// faults parses a fault step, and returns one fault for each of its targets.
func (b *binder) faults(kind fault.Kind, n *yamltree.Node) (all []fault.Fault) {
	if kind.OnLink() && b.mayBeLink(n) {
		//i18n:ignore YAML
		link := "{node: " + n.Items[0].Text + ", from: " + n.Items[1].Text + "}"
		b.report(n, fmt.Sprintf("this list is ambiguous; write %q for the link between the two, or %q for each of them",
			link, "{node: "+flowText(n)+"}"), "")
		return nil
	}
	if meant := b.faultMeant(kind, n.Text); meant != "" && !b.inUntakenBranch {
		b.report(n, "a fault with more than a target needs a mapping", "")
		b.suggest(meant)
		return nil
	}
	fields := map[string]*yamltree.Node{"node": n}
	if n.Kind == yamltree.Mapping {
		fields, _ = b.fieldsIn(guess.Fault, n, "the "+kind.String()+" fault", faultKeys(kind), "node")
	}
	if kind.Timed() && fields["by"] == nil {
		b.report(n, kind.String()+` requires the key "by"`, fmt.Sprintf("a mapping such as {node: %s, by: 50ms}", b.someClient()))
	}
	f := fault.Fault{Kind: kind}
	if operation := fields["operation"]; operation != nil && kind == fault.Disconnect {
		f.Operation = b.survivingOperation(operation)
	} else if operation != nil {
		f.Operation = b.operation(operation)
	}
	minBy := time.Duration(0)
	if !kind.Needs(fault.SetLatency) {
		minBy = -expression.MaxDuration
	}
	b.duration(fields["by"], minBy, &f.By)
	if fields["node"] == nil {
		return nil
	}
	if from := fields["from"]; from != nil && len(from.Items) > 0 {
		b.report(from, fmt.Sprintf(`"from" takes one name, so write a step for each link: %s`, stepsForLinks(kind, n, from)), "")
		return nil
	}
	for _, target := range b.faultTargets(kind, fields["node"]) {
		f.Node = target
		if from := fields["from"]; from != nil {
			f.Peer = b.peer(f, from)
		}
		all = append(all, f)
	}
	return all
}

// stepsForLinks returns one step, in quotes, for each item of the list from, which is a value of the fault's mapping n.
func stepsForLinks(kind fault.Kind, n, from *yamltree.Node) string {
	at := slices.IndexFunc(n.Fields, func(f yamltree.Field) bool { return f.Value == from })
	link := &yamltree.Node{Kind: yamltree.Mapping, Fields: slices.Clone(n.Fields)}
	var steps []string
	for _, peer := range from.Items {
		link.Fields[at].Value = peer
		steps = append(steps, `"- `+kind.String()+": "+flowText(link)+`"`)
	}
	return mistake.Visible(strings.Join(steps, ", "))
}

// mayBeLink reports whether a list can be read as the two ends of a link. There is no link between clients.
func (b *binder) mayBeLink(n *yamltree.Node) bool {
	isServer := func(item *yamltree.Node) bool { return slices.Contains(b.plan.Servers, item.Text) }
	return len(n.Items) == 2 && slices.ContainsFunc(n.Items, isServer)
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
	if kind == fault.DropReply || kind == fault.Disconnect {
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

// survivingOperation parses the operation of a disconnect, which names what outlives the connection.
func (b *binder) survivingOperation(n *yamltree.Node) string {
	word, ok := b.word(n)
	switch r := b.plan.Recipe; {
	case !ok:
	case r != nil && !service.Of(r.On).Transactions:
		b.reportIfTaken(n, fmt.Sprintf("the fault names an operation, but the lock uses %v", r.On), "a lock that uses a database")
	case word != label.StatementOperation:
		b.reportUnknown(n, "operation", word, []string{label.StatementOperation})
	}
	return word
}

// faultTargets parses the nodes that a fault applies to.
func (b *binder) faultTargets(kind fault.Kind, n *yamltree.Node) []string {
	if kind.ClientOnly() {
		return b.targets(n, TheHolder)
	}
	return b.targetsAmong(n, "client or server", []string{TheHolder, TheLeader, AllServers}, slices.Concat(b.plan.Processes, b.plan.Servers))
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
		nodes = append(slices.Clip(nodes), account.NameAmong(b.plan.Processes))
	}
	b.checkNodeName(n, "peer", word, nil, nodes)
	return word
}
