package scenarios

import (
	"math"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/internal/analysis/findings"
	"lockstep/scenarios/internal/yamltree"
	"lockstep/zk"
)

// The section "promises" lists rules by which a run is judged, apart from those of every lock. The checker writes it into
// a counterexample, so that the goal of an exercise travels with the run.

// promises is the value of that section.
type promises struct {
	findings.Promises
	// PermitsOf names the recipe whose "places" and "share" replace those of the lock, or is "".
	PermitsOf string
}

// The names of the promises. Those of an exercise's properties mean the same.
const (
	promiseRequests  = "requests"
	promiseZnode     = "znode"
	promisePermitsOf = "permits of"
)

// A promiseFlag is a promise that has no value.
type promiseFlag struct {
	name GoalProperty
	set  *bool
}

func (p *promises) flags() []promiseFlag {
	return []promiseFlag{{FIFO, &p.FIFO}, {Progress, &p.Progress}, {NoHerd, &p.NoHerd}, {"wakeup", &p.Wakeup}, {Recovery, &p.Recovery}}
}

// valuedPromises gives an example of each promise that has a value.
var valuedPromises = yaml.MapSlice{
	{Key: string(Sharing), Value: "[c1, c2]"},
	{Key: promiseRequests, Value: "3"},
	{Key: promiseZnode, Value: Root + "/leader"},
	{Key: string(UnrelatedZnodes), Value: "[" + Root + "/config]"},
	{Key: promisePermitsOf, Value: "read-write"},
}

// promises parses the section. The plan's lock and clients must already be set.
func (b *binder) promises(n *yamltree.Node) {
	for _, item := range b.list(n, "promises") {
		name, value := item, (*yamltree.Node)(nil)
		if item.Kind == yamltree.Mapping && len(item.Fields) == 1 {
			f := item.Fields[0]
			name, value = &yamltree.Node{Kind: yamltree.Scalar, Pos: f.Pos, Text: f.Key}, f.Value
		}
		if name.Kind != yamltree.Scalar {
			b.report(item, item.String(), "the name of a promise, or a mapping from one such name to its value")
			continue
		}
		b.promise(name, value)
	}
}

// promise parses one entry. value is nil if it is only a name.
func (b *binder) promise(name, value *yamltree.Node) {
	var names []string
	for _, flag := range b.plan.Promises.flags() {
		names = append(names, string(flag.name))
		switch {
		case string(flag.name) != name.Text:
			continue
		case value != nil:
			b.report(value, "the promise "+quote(name.Text)+" takes no value", "only its name")
		case flag.name == FIFO && len(b.plan.Locks) > 1:
			b.report(name, `"fifo" applies only to a scenario with one lock`, "")
		}
		*flag.set = true
		return
	}
	for _, example := range valuedPromises {
		names = append(names, example.Key.(string))
		switch {
		case example.Key != name.Text:
			continue
		case value == nil || value.Kind == yamltree.Null:
			b.report(name, "the promise "+quote(name.Text)+" needs a value", "a form such as "+name.Text+": "+example.Value.(string))
		default:
			b.promiseValue(name.Text, value)
		}
		return
	}
	b.reportUnknown(name, "promise", name.Text, names)
}

func (b *binder) promiseValue(name string, value *yamltree.Node) {
	p := &b.plan.Promises
	isAboutZnodes := name == promiseZnode || name == string(UnrelatedZnodes)
	if isAboutZnodes && !b.plan.service().Tree {
		b.report(value, "the promise "+quote(name)+" applies only to a lock on ZooKeeper", "")
		return
	}
	switch name {
	case string(Sharing):
		p.Together = b.clientList(value, nil)
		if len(slices.Compact(slices.Sorted(slices.Values(p.Together)))) == 1 {
			b.report(value, `"sharing" names only one client`, "at least two clients")
		}
	case promiseRequests:
		b.int(value, 1, math.MaxInt32, &p.Requests)
	case promiseZnode:
		p.Znode = b.znodePath(value)
	case string(UnrelatedZnodes):
		for _, item := range b.list(value, "znode paths") {
			p.Unrelated = append(p.Unrelated, b.znodePath(item))
		}
	case promisePermitsOf:
		b.adoptPermits(value)
	}
}

// znodePath parses an absolute path.
func (b *binder) znodePath(n *yamltree.Node) string {
	path, ok := b.word(n)
	if ok && !zk.ValidPath(path) {
		b.report(n, "invalid znode path "+quote(path), "an absolute path such as "+Root+"/leader")
	}
	return path
}

// adoptPermits makes the recipe that n names decide which clients may hold the plan's lock together.
func (b *binder) adoptPermits(n *yamltree.Node) {
	model := b.solution(n)
	if model == nil || len(b.plan.Recipe.Sources) == 0 { // the error has been reported
		return
	}
	recipe, err := b.plan.Recipe.WithSharingOf(model)
	if err != nil {
		b.report(n, "cannot apply the permits of "+quote(n.Text)+": "+err.Error(), "")
		return
	}
	b.plan.Recipe = recipe
	b.plan.Promises.PermitsOf = n.Text
}

// saved returns the value of the section in a scenario file.
func (p promises) saved() (items []any) {
	for _, flag := range p.flags() {
		if *flag.set {
			items = append(items, string(flag.name))
		}
	}
	add := func(name string, value any, isSet bool) {
		if isSet {
			items = append(items, yaml.MapSlice{{Key: name, Value: value}})
		}
	}
	add(string(Sharing), p.Together, p.Together != nil)
	add(promiseRequests, p.Requests, p.Requests > 0)
	add(promiseZnode, asYAML(p.Znode), p.Znode != "")
	add(string(UnrelatedZnodes), allAsYAML(p.Unrelated), p.Unrelated != nil)
	add(promisePermitsOf, asYAML(p.PermitsOf), p.PermitsOf != "")
	return items
}

// releasedPromises returns the promises of a counterexample that was saved before it could list them. Only the text of its
// card says which one it breaks. These texts are part of those files, and no messages.
func releasedPromises(c Card) (p findings.Promises) {
	switch strings.TrimPrefix(c.Means, "In this run, ") {
	case "a client gets the lock ahead of one that was already waiting (FIFO order).":
		p.FIFO = true
	case "a release wakes more than one waiter (herd effect).", "a waiter polls the server.":
		p.NoHerd = true
	case "only a timer wakes a waiter although no client holds the lock.":
		p.Wakeup = true
	case "a client waits forever.", "a client retries or waits forever in a repeating cycle (livelock).",
		"the lock stays unavailable although no client holds it.", "release does not free the lock.":
		p.Progress = true
	}
	return p
}
