package realzk

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"lockstep/trace"
	"lockstep/zk/fourletter"
)

// What servers say of themselves is asked for aside, with plain-text questions that are no part of the
// run: mntr, or else srvr, and cons, wchs and dump.

const (
	askServersEvery = time.Second
	// answersWithin is how long a server has for all four answers.
	answersWithin = 700 * time.Millisecond
)

// interview asks all servers again and again, and records an answer that is new.
func (w *World) interview() {
	again := time.NewTicker(askServersEvery)
	defer again.Stop()
	last := make([]trace.Report, len(w.servers))
	for {
		for i := range w.servers {
			w.rt.Mu.Lock()
			s, life := w.servers[i], w.servers[i].Life
			w.rt.Mu.Unlock()
			if life != trace.Alive {
				last[i] = trace.Report{}
				continue
			}
			said := w.ask(i)
			w.rt.Mu.Lock()
			if said != last[i] && w.servers[i].Life == trace.Alive && w.rt.Ctx.Err() == nil {
				last[i] = said
				w.rt.Add(trace.Event{Kind: trace.Work, Node: s.ID, Peer: trace.NoNode, Cause: -1, Work: trace.Deed{What: trace.Reports}})
				said.At = w.rt.Now()
				w.rt.Change(func(t *trace.Trace) { t.SetReport(s.ID, said) })
			}
			w.rt.Mu.Unlock()
		}
		select {
		case <-w.rt.Ctx.Done():
			return
		case <-again.C:
		}
	}
}

// modes are what servers call what they are.
var modes = map[string]trace.ServerMode{"leader": trace.LeaderMode, "follower": trace.FollowerMode,
	"standalone": trace.StandaloneMode, "observer": trace.ObserverMode}

// ask asks one server. Unless it is configured to, a ZooKeeper answers none of these questions but srvr: the
// rest is told by the connections that the processes have to it.
func (w *World) ask(i int) trace.Report {
	ctx, cancel := context.WithTimeout(w.rt.Ctx, answersWithin)
	defer cancel()
	var failed error
	answer := func(word string) (string, bool) {
		text, err := fourletter.Ask(ctx, w.servers[i].addr, word)
		if errors.Is(err, fourletter.ErrNotAllowed) {
			return "", false
		}
		failed = cmp.Or(failed, err)
		return text, true
	}
	about, allowed := answer("mntr")
	mode := fourletter.Monitor(about)["zk_server_state"]
	if !allowed {
		about, _ = answer("srvr")
		mode = fourletter.Mode(about)
	}
	cons, hasCons := answer("cons")
	wchs, hasWchs := answer("wchs")
	dump, hasDump := answer("dump")
	switch {
	case failed != nil:
		return trace.Report{Mode: trace.Silent}
	case modes[mode] == trace.NoMode:
		return trace.Report{Mode: trace.Refuses, Why: strings.Join(strings.Fields(about), " ")}
	}
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	connected, watches, open, owning := w.tapped(i)
	if hasCons {
		connected = nil
		for _, c := range fourletter.Connections(cons) {
			connected = append(connected, c.Session)
		}
	}
	if n, err := fourletter.Watches(wchs); hasWchs && err == nil {
		watches = n
	}
	if hasDump {
		open, owning = fourletter.Sessions(dump), fourletter.WithEphemerals(dump)
	}
	r := trace.Report{Mode: modes[mode], Watches: int32(watches), Sessions: int32(len(w.owners(open))), Owners: int32(len(w.owners(owning)))}
	r.Connect(w.owners(connected))
	return r
}

// tapped is what the processes' own connections and sessions tell of a server: the sessions of its connections, the
// watches, and which sessions are open and own ephemerals.
func (w *World) tapped(server int) (connected []int64, watches int, open, owning []int64) {
	for _, x := range w.conns {
		if x.server == server && x.opened && x.farOpen && x.session != nil {
			connected = append(connected, x.session.id)
			watches += len(x.watches.Armed())
		}
	}
	for id, s := range w.sessions {
		if s.over {
			continue
		}
		open = append(open, id)
		if len(w.tree.OwnedBy(id)) > 0 {
			owning = append(owning, id)
		}
	}
	return connected, watches, open, owning
}

// owners are the processes whose sessions are among some, in the order of the processes. The world's
// own sessions are not.
func (w *World) owners(sessions []int64) []trace.Node {
	var nodes []trace.Node
	for _, m := range w.members {
		for _, id := range sessions {
			if s := w.sessions[id]; s != nil && s.m == m {
				nodes = append(nodes, m.ID)
				break
			}
		}
	}
	return nodes
}
