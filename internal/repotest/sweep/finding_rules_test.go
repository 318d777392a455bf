package sweep

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// findingRules cover the sentences in which the summaries state what the judge has found.
var findingRules = []rule{
	{counting, "exclusion.permits", func(c claim) bool {
		return slices.Contains(slices.Collect(maps.Values(c.permits)), c.number("permits"))
	}},
	{holding, "exclusion.most", func(c claim) bool { return c.number("holders") == c.maxHolders }},
	{holding, "exclusion exclusion.resource exclusion.permits", func(c claim) bool { return c.each("clients", did(c.incidents, overlaps)) }},
	{counting, "exclusion.time", func(c claim) bool {
		_, periods := c.overlapOfNamedClients()
		return c.counts("n", periods)
	}},
	{timing, "exclusion.time", func(c claim) bool {
		total, _ := c.overlapOfNamedClients()
		shown, precision := parseDuration(c.arg("time"))
		return (total - shown).Abs() <= precision+time.Millisecond
	}},
	{holding, "exclusion.others", func(c claim) bool { return len(c.clients(did(c.incidents, overlaps))) > 2 }},
	{holding, "exclusion.resource", func(c claim) bool {
		return c.each("clients", func(name string) bool { return c.hasRequested(name, c.arg("resource")) })
	}},
	{holding, "lost-update", func(c claim) bool {
		return slices.ContainsFunc(c.incidents, func(i incident) bool {
			isWriter := i.verb == writes && i.who == c.arg("client")
			return isWriter && c.m.deposits[i.event].overwritten[c.node("others")] == int64(c.number("amount"))
		})
	}},
	{failing, "token-order token-order.negative", func(c claim) bool {
		return slices.ContainsFunc(c.incidents, func(i incident) bool {
			isRejected := i.verb == writeIsRejected && i.who == c.arg("client")
			return isRejected && c.m.after(i.event).believes(c.node("client")) && c.m.exchanges[i.event].request.Number == c.token("token")
		})
	}},
	{failing, "token-order", func(c claim) bool {
		sendsIt := func(e *trace.Event) bool {
			return e.Msg.Class == trace.Access && e.Msg.Number == c.token("other_token")
		}
		return c.token("token") < c.token("other_token") && c.m.first(0, never, sendsIt) != nil
	}},
	{failing, "error", func(c claim) bool {
		givesIt := func(e *trace.Event) bool {
			return e.Kind == trace.Phase && e.Node == c.node("client") && e.Text == c.arg("error")
		}
		return c.each("client", did(c.incidents, fails)) && c.m.first(0, never, givesIt) != nil
	}},
	{failing, "error.background", func(c claim) bool {
		return slices.ContainsFunc(c.m.trace.Asides, func(a recipelog.Aside) bool {
			isQuoted := c.arg("error") == a.Text || c.arg("error") == a.Text+"." // a summary ends it as a sentence
			return a.IsTaskFailure() && trace.Node(a.Node) == c.node("client") && isQuoted
		})
	}},
	{failing, "runtime-error", func(c claim) bool {
		last := c.m.last(0, len(c.m.events), func(e *trace.Event) bool { return e.Kind == trace.Phase })
		return last != nil && strings.Contains(last.Text, c.arg("error"))
	}},
	{waiting, "progress", func(c claim) bool {
		if strings.HasPrefix(c.previous.key, "progress.deadlock") { // it has named the others
			return c.each("clients", c.wants)
		}
		if len(c.clients(c.wants)) == 0 { // no client uses a lock
			return c.each("clients", c.waits)
		}
		return c.exactly("clients", c.clients(c.wants))
	}},
	{blaming, "progress.deadlock", isDeadlock("clients")},
	{waiting, "progress.release", isAt("client", inPhase(trace.Releasing))},
	{waiting, "progress.start", isAt("client", inPhase(trace.Idle))},
	{ordering, "fifo", func(c claim) bool { return c.overtakes(c.arg("client"), c.arg("others")) }},
	{deleting, "leak", func(c claim) bool {
		return c.each("client", did(c.incidents, finishesRelease)) && c.each("client", did(about(c.incidents, creates, c.arg("path")), creates))
	}},
}

// token returns the value of an argument that is a fencing token.
func (c claim) token(arg string) int64 {
	token, _ := strconv.ParseInt(c.arg(arg), 0, 64)
	return token
}

// hasRequested reports whether a client has ever requested a resource of a multi-lock.
func (c claim) hasRequested(client, resource string) bool {
	return nil != c.m.first(0, never, func(e *trace.Event) bool {
		return e.Kind == trace.Phase && c.name(e.Node) == client && slices.Contains(strings.Split(e.Text, ", "), resource)
	})
}

// overtakes reports whether a client requests and acquires a lock during one acquire of another.
func (c claim) overtakes(client, other string) bool {
	for _, call := range c.m.calls(c.nodeNamed(other)) {
		requestsLater := c.m.did(c.nodeNamed(client), call.from, call.to, asksServer)
		if requestsLater && c.m.did(c.nodeNamed(client), call.from, call.to, acquires) {
			return true
		}
	}
	return false
}

// noteResources follows the resources that the clients of a multi-lock request, hold and release in a phase event.
func (f *fold) noteResources(e *trace.Event) {
	client := f.name(e.Node)
	for _, change := range e.Changes {
		switch p, isProc := change.(*trace.ProcChange); {
		case !isProc || p.Node != e.Node:
		case p.New.Holds == "":
			f.requested[client] = e.Text
			delete(f.resources, client)
		case p.New.Phase == trace.Acquiring:
			f.requested[client] = e.Text
		case p.Acquires():
			f.resources[client] = append(slices.Clip(f.resources[client]), f.requested[client])
		case p.New.Phase == trace.Releasing && len(f.resources[client]) > 0:
			held := slices.Clone(f.resources[client])
			i := slices.Index(held, e.Text)
			if i < 0 {
				i = len(held) - 1
			}
			f.resources[client] = slices.Delete(held, i, i+1)
		}
	}
}

// sharingResources returns the clients that think they hold the same resource as another.
func (f *fold) sharingResources() (all []string) {
	holders := map[string][]string{}
	for _, client := range f.clients(f.believes) {
		for resource := range strings.SplitSeq(strings.Join(f.resources[client], ", "), ", ") {
			if resource != "" && !slices.Contains(holders[resource], client) {
				holders[resource] = append(holders[resource], client)
			}
		}
	}
	for _, clients := range holders {
		if len(clients) > 1 {
			all = append(all, clients...)
		}
	}
	return all
}

// overlapOfNamedClients returns for how long, and in how many periods, all clients of the previous statement were among too many
// holders.
func (c claim) overlapOfNamedClients() (total time.Duration, periods int) {
	c.statement = c.previous
	named, _ := c.list("clients")
	f, wasOverlapping, end := newFold(c.m.trace), false, trace.Time(-1)
	for n, e := range c.m.events {
		if wasOverlapping {
			total += e.At.Sub(f.now)
			end = e.At
		}
		f.advance(c.m.events[:n+1])
		if len(e.Changes) == 0 {
			continue
		}
		holders := f.conflicting()
		isOverlapping := every(named, func(name string) bool { return slices.Contains(holders, name) })
		if isOverlapping && !wasOverlapping && e.At > end {
			periods++
		}
		wasOverlapping = isOverlapping
	}
	return total, periods
}
