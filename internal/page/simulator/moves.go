package simulator

import (
	"context"
	"slices"
	"strconv"

	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/record/usermove"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// optionsResponse is the response to an "ideas" request. It lists the changes that the user can make to a run.
type optionsResponse struct {
	Acts    []option      `json:"acts,omitempty"`    // what can happen next, apart from faults
	Groups  []optionGroup `json:"groups"`            // moves available at the step
	Clients []string      `json:"clients,omitempty"` // the nodes that have tabs, in their order
	Servers []string      `json:"servers,omitempty"`
	Params  []param       `json:"values"`

	GeneralKeys []string `json:"generalKeys"` // the keys that make a move of Acts on every tab
}

// An optionGroup holds the acts and faults of a node, or the faults of its network link. If Node is empty, it holds
// the options that change the order of events instead.
type optionGroup struct {
	Node        string   `json:"node,omitempty"`
	Link        bool     `json:"link,omitempty"`
	Key         string   `json:"key,omitempty"` // selects the node; the servers share one
	Description string   `json:"about"`
	Options     []option `json:"ideas"`
}

type option struct {
	Text        string `json:"text"`
	Description string `json:"then"`
	Key         string `json:"key,omitempty"`
	Repairs     bool   `json:"mends,omitempty"`
	Link        string `json:"link"`            // empty for the option that finishes the run
	Fault       string `json:"fault,omitempty"` // the text of a "preview" request for this fault or act
}

type param struct {
	Name        string   `json:"name"`
	Description string   `json:"about"`
	Value       string   `json:"value"`
	Choices     []string `json:"choices,omitempty"`
}

// serverKey selects a server in the menu.
var serverKey = keys.PageMoves.Key(keys.Server)

// eventsAt returns the number of events up to the end of a step, which counts from 1.
func (r *run) eventsAt(step int) int {
	steps := r.Steps()
	return steps[max(1, min(step, len(steps)))-1].End
}

// preview describes the branch that starts with a move at the given step. The move is an act, or a fault in script syntax.
func (r *run) preview(ctx context.Context, step int, text string) (any, error) {
	move := scenarios.ActAt(r.eventsAt(step), text)
	if !usermove.Is(text) {
		f, err := fault.Read(text)
		if err != nil {
			return nil, err
		}
		move = playback.Fault(r.Recording, move.At, f)
	}
	outcome, err := r.Preview(ctx, move)
	return map[string]string{"outcome": outcome}, err
}

func (r *run) options(ctx context.Context, step int, node string) (any, error) {
	c := r.Trace.Cursor()
	c.Seek(r.eventsAt(step))
	keyOf := nodeKeys(r.Trace.Nodes)
	follow := []string{node}
	for n, info := range r.Trace.Nodes {
		if info.Role == trace.Process && keyOf[info.Name] != "" && c.State().Procs[n].Phase != trace.Done {
			follow = append(follow, info.Name) // so that its digit works in a crowd too
		}
	}
	options, err := r.OptionsAt(ctx, c.N(), follow...)
	if err != nil {
		return nil, err
	}
	linkTo, err := r.LinkTo()
	if err != nil {
		return nil, err
	}
	all := optionsResponse{Params: r.setupFields(), GeneralKeys: usermove.GeneralKeys()}
	for _, o := range options.Acts {
		all.Acts = append(all.Acts, r.newOption(o, linkTo))
	}
	if r.Driven() {
		finish := option{Text: usermove.Messages.T("finish"), Description: usermove.Messages.T("about.finish"), Key: usermove.FinishKey}
		all.Acts = slices.Insert(all.Acts, playback.FinishIndex(options.Acts), finish)
	}
	picks := scenarios.FaultGroup{About: walkthrough.Format(pagedata.Look, "picks"), Options: options.Picks}
	for _, group := range append(stoppedServersLast(options.Groups, r.Trace, c), picks) {
		for _, link := range []bool{false, true} {
			g := optionGroup{Node: group.Node, Link: link, Key: keyOf[group.Node], Description: group.About}
			for _, o := range slices.Concat(group.Acts, group.Options) {
				isOnLink := o.Move.IsFault() && o.Move.Fault.Kind.OnLink()
				if isOnLink == link {
					g.Options = append(g.Options, r.newOption(o, linkTo))
				}
			}
			if g.Options != nil {
				all.Groups = append(all.Groups, g)
			}
		}
	}
	all.Clients, all.Servers = r.tabs(all.Groups, keyOf)
	return all, nil
}

// tabs returns the nodes that have a tab in the menu, in an order that no move changes. A node with a key keeps its tab while
// it has no moves.
func (r *run) tabs(groups []optionGroup, keyOf map[string]string) (clients, servers []string) {
	for _, node := range r.Trace.Nodes {
		hasMoves := slices.ContainsFunc(groups, func(g optionGroup) bool { return g.Node == node.Name })
		switch {
		case node.Role == trace.Process && (hasMoves || keyOf[node.Name] != ""):
			clients = append(clients, node.Name)
		case hasMoves || keyOf[node.Name] != "":
			servers = append(servers, node.Name)
		}
	}
	return clients, servers
}

func (r *run) newOption(o scenarios.MoveOption, linkTo func(scenarios.Move) string) option {
	if f := o.Move.Fault; o.Move.IsFault() {
		return option{Text: o.Text, Description: scene.DescribeFault(f), Key: f.Kind.Spec().Key, Repairs: f.Kind.IsRecovery(),
			Link: linkTo(playback.Fault(r.Recording, o.Move.At, f)), Fault: f.String()}
	}
	item := option{Text: o.Text, Description: o.Then, Link: linkTo(o.Move), Fault: o.Move.Act}
	if a, err := usermove.Parse(o.Move.Act); err == nil { // otherwise it changes the order of events
		item.Key = a.Kind.Key()
	}
	return item
}

// nodeKeys returns the key that selects each node that has one. The clients c1 to c9 have their own digits, and the other
// clients take the digits that remain.
func nodeKeys(nodes []trace.NodeInfo) map[string]string {
	keyOf := map[string]string{}
	var unnumbered []string
	for _, node := range nodes {
		switch node.Role {
		case trace.Server:
			keyOf[node.Name] = serverKey
		case trace.Process:
			unnumbered = append(unnumbered, node.Name)
		}
	}
	var free []string
	for n := 1; n <= 9; n++ {
		digit := strconv.Itoa(n)
		if i := slices.Index(unnumbered, "c"+digit); i >= 0 {
			keyOf[unnumbered[i]] = digit
			unnumbered = slices.Delete(unnumbered, i, i+1)
		} else {
			free = append(free, digit)
		}
	}
	for i := range min(len(free), len(unnumbered)) {
		keyOf[unnumbered[i]] = free[i]
	}
	return keyOf
}

// stoppedServersLast moves the servers that are not running at c to the end, so that serverKey selects a running one first.
func stoppedServersLast(groups []scenarios.FaultGroup, t *trace.Trace, c *trace.Cursor) []scenarios.FaultGroup {
	var others, stopped []scenarios.FaultGroup
	for _, g := range groups {
		n, _ := t.NodeNamed(g.Node)
		if t.Nodes[n].Role == trace.Server && c.State().Procs[n].Health != trace.Alive {
			stopped = append(stopped, g)
		} else {
			others = append(others, g)
		}
	}
	return append(others, stopped...)
}

// params describes the parameters of the run's scenario, with their current values.
func (r *run) params() (all []param) {
	values := r.Plan.Values()
	for _, p := range r.Plan.Scenario.Params {
		v := param{Name: p.Name, Description: i18n.Text(p.About), Value: values[p.Name], Choices: p.Choices()}
		if v.Choices == nil && v.Description == "" {
			v.Description = p.DisplayAllowed()
		} else if v.Choices == nil {
			v.Description = i18n.WithLabel(v.Description, p.DisplayAllowed())
		}
		all = append(all, v)
	}
	return all
}
