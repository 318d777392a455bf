package scenarios

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/zkcli"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// This file executes the moves of a shell session. The same code runs a command when it is typed and when it is
// replayed.

// shellPlan returns the plan of a shell session with the given number of clients. It has no lock and no script.
func shellPlan(clients int) *Plan {
	p := &Plan{Scenario: &Scenario{File: "shell", Title: shellText.English().T("plan.title"), Goal: shellText.English().T("plan.goal"), isShell: true},
		Recipe: new(recipe.Recipe), Params: map[string]any{}, Processes: processNames(clients)}
	p.World = defaultWorld(p.service())
	p.Servers = ServerNames(p.Recipe.On, p.World)
	return p
}

// A shellRun applies moves to a backend whose clients run zkCli.
type shellRun struct {
	plan    *Plan
	backend Backend
	stepped *steppedRun // nil on real servers
	clients map[string]*shellClient
	entries []ShellEntry // one for each command so far
	cursor  *trace.Cursor
	seen    int            // number of events that have been reported
	watches pendingWatches // after those events

	// During a replay, pending holds the moves that remain, and observe is called between simulator steps.
	pending    []Move
	observe    func() bool
	intervened bool // whether the last move was not a command
}

// A shellClient connects the driver to one client's process, which has its own goroutine on real servers.
type shellClient struct {
	job     atomic.Pointer[func(Process)] // the work in progress, or nil
	console *console                      // nil until the client starts; the driver may use it only while job is nil
}

func (c *shellClient) idle() bool { return c.job.Load() == nil }

// A console is a zkCli process and the output that has not been reported yet.
type console struct {
	*zkcli.Terminal
	name   string
	lines  []ShellLine
	events []zk.Event // notifications that the terminal has yet to print
}

func newConsole(name string) *console {
	c := &console{name: name}
	c.Terminal = zkcli.New(c)
	return c
}

func (c *console) Print(text string) {
	c.lines = append(c.lines, ShellLine{ShellOutput, c.name, func() string { return text }})
}

func (c *console) Hint(text func() string) {
	c.lines = append(c.lines, ShellLine{ShellHint, c.name, text})
}

// newShellRun returns a run of a shell plan, and changes the setup to provide its clients.
func newShellRun(p *Plan, s *Setup) *shellRun {
	r := &shellRun{plan: p, clients: map[string]*shellClient{}, watches: pendingWatches{}}
	for _, name := range p.Processes {
		r.clients[name] = new(shellClient)
	}
	s.Program, s.Shell, s.Keep = r.serve, true, true // notifications are read from the events
	return r
}

// simulateShell returns a run of a shell plan in a new simulation.
func simulateShell(s Setup, p *Plan) (r *shellRun, err error) {
	r = newShellRun(p, &s)
	if r.stepped, err = simulateSteps(s, p); err == nil {
		r.stepped.shell, r.backend = r, r.stepped.simulation
	}
	return r, err
}

// serve is the program of every client. It runs one job for each order.
func (r *shellRun) serve(p Process) {
	p.Phase(trace.Idle, trace.Hold{}, "")
	for c := r.clients[p.Name()]; ; {
		p.Wait(p.Order(GoOn))
		if job := c.job.Load(); job != nil {
			(*job)(p)
			c.job.CompareAndSwap(job, nil)
		}
	}
}

// replay opens the first session and applies the moves. For observe, which may be nil, see [steppedRun.runWithMoves].
func (r *shellRun) replay(ctx context.Context, moves []Move, observe func() bool) error {
	r.pending, r.observe = moves, observe
	defer func() { r.pending, r.observe = nil, nil }()
	r.cursor = r.backend.Trace().Cursor()
	r.backend.Say(shellText.English().T("plan.opening"))
	err := r.open(ctx, defaultShellClient)
	r.collect(defaultShellClient, nil)
	for err == nil && (len(r.pending) > 0 || r.intervened) {
		switch {
		case r.intervened: // let the consequences unfold, as in a scenario
			err = r.simulate(ctx, maxShellWait, r.stepped.simulation.quiescent)
			r.collect(defaultShellClient, nil)
			r.intervened = false
		case r.pending[0].Kind != CommandMove:
			err = r.applyPending()
		default:
			m := r.pending[0]
			r.pending = r.pending[1:]
			err = r.execute(ctx, m.Command, m.digest)
		}
	}
	if err == errSeenEnough {
		return nil
	}
	return err
}

// applyPending applies the next move, which the user made in the player rather than by typing.
func (r *shellRun) applyPending() error {
	m := r.pending[0]
	r.pending = r.pending[1:]
	r.intervened = true
	if m.lasts() { // a shell has no script that could undo the fault
		m.Kind = FaultMove
	}
	if err := r.stepped.apply(m); err != nil || !m.IsFault() {
		return err
	}
	r.noteFault(m.Fault)
	return nil
}

// execute runs a command and appends its entry. If it returns a [refusal], the command had no effect.
func (r *shellRun) execute(ctx context.Context, line, digest string) error {
	c, err := parseShellCommand(line, r.plan.Processes)
	if err == nil {
		err = r.check(c)
	}
	if err != nil {
		return err
	}
	if r.stepped == nil {
		line = zkcli.Redact(line)
	}
	entry := ShellEntry{Command: line, From: r.backend.Trace().Len()}
	r.backend.Say("> " + termtext.Escape(line))
	switch {
	case c.fault != nil:
		if err = r.inject(*c.fault); err == nil {
			err = r.settle(ctx)
		}
	case c.sleep > 0:
		if err = r.sleep(ctx, c.sleep); err == nil {
			err = r.settle(ctx)
		}
	default:
		err = r.runInTerminal(ctx, c.client, c.text, digest)
		if client := r.clients[c.client]; err == nil && client.idle() {
			entry.rejected = client.console.Rejected
		}
	}
	if err != nil {
		return err
	}
	effects := &shellEffects{slept: c.sleep, isFault: c.fault != nil, usedWatches: map[trace.Node]bool{}, watches: r.watches}
	if r.stepped != nil {
		effects.tick = r.plan.World.Tick
	}
	entry.Lines = append(r.collect(c.client, effects), ShellLine{Kind: ShellEffect, text: effects.sentence})
	entry.To = r.seen
	r.entries = append(r.entries, entry)
	return nil
}

// check returns a refusal if the command cannot run now.
func (r *shellRun) check(c shellCommand) error {
	t := r.backend.Trace()
	switch {
	case len(r.entries) >= MaxShellCommands:
		return shellError("error.too_many", "max", MaxShellCommands)
	case c.fault != nil:
		return r.checkFault(*c.fault)
	case c.sleep > 0:
		if r.stepped != nil && c.sleep > maxShellTime-r.stepped.simulation.world.Now().Sub(0) {
			return shellError("error.too_late", "max", expression.Format(maxShellTime))
		}
		return nil
	}
	node, _ := t.NodeNamed(c.client)
	switch life := t.Head().Procs[node].Health; {
	case life == trace.Crashed:
		return shellError("error.crashed", "who", c.client)
	case life == trace.Paused:
		return shellError("error.paused", "who", c.client)
	case !r.clients[c.client].idle():
		return shellError("error.busy", "who", c.client)
	case r.stepped == nil && connectsElsewhere(c.text):
		return shellError("error.connect_host")
	}
	return nil
}

// connectsElsewhere reports whether a command of zkCli names a server to connect to.
func connectsElsewhere(command string) bool {
	words := zkcli.Split(command)
	return len(words) > 1 && words[0] == "connect"
}

func (r *shellRun) checkFault(f fault.Fault) error {
	err := r.backend.Check(f)
	if err == nil && r.stepped != nil {
		err = r.stepped.simulation.world.Can(f)
	}
	if err != nil {
		return shellError("error.fault", "reason", displayedError{err})
	}
	return nil
}

func (r *shellRun) inject(f fault.Fault) error {
	if err := r.backend.Inject(f); err != nil {
		return shellError("error.fault", "reason", displayedError{err}) // real servers cannot check a fault in advance
	}
	r.noteFault(f)
	return nil
}

// noteFault gives a client that has crashed a new terminal, for use after its restart.
func (r *shellRun) noteFault(f fault.Fault) {
	if c := r.clients[f.Node]; c != nil && f.Kind == fault.Crash {
		c.job.Store(nil)
		c.console = newConsole(f.Node)
	}
}

// open starts a client's zkCli, unless it is running.
func (r *shellRun) open(ctx context.Context, name string) error {
	c := r.clients[name]
	switch {
	case c.console == nil:
		c.console = newConsole(name)
		if err := r.backend.Start(name); err != nil {
			return err
		}
		return r.settle(ctx)
	case c.console.Exited:
		console := newConsole(name)
		c.console = console
		return r.runJob(ctx, name, func(p Process) { console.Reconnect(p.Target().ZK) })
	}
	return nil
}

func (r *shellRun) runInTerminal(ctx context.Context, name, text, digest string) error {
	if err := r.open(ctx, name); err != nil {
		return err
	}
	console := r.clients[name].console
	return r.runJob(ctx, name, func(p Process) { console.RunConcealed(p, p.Target().ZK, text, digest) })
}

// runJob runs a function in a client's process, and waits for its effects.
func (r *shellRun) runJob(ctx context.Context, name string, job func(Process)) error {
	c := r.clients[name]
	c.job.Store(&job)
	if err := r.backend.Order(name, GoOn); err != nil {
		return err
	}
	if err := r.await(ctx, c.idle); err != nil {
		return err
	}
	if c.idle() && c.console.NeedsSession { // a real client gets a new session only in a new process
		c.console.NeedsSession = false
		for _, kind := range []fault.Kind{fault.Crash, fault.Restart} {
			if err := r.backend.Inject(fault.Fault{Kind: kind, Node: name}); err != nil {
				return err
			}
		}
	}
	return r.settle(ctx)
}

func (r *shellRun) settle(ctx context.Context) error { return r.await(ctx, r.backend.Settled) }

const (
	// maxShellWait limits the wait for a reply or for the network to settle, which faults can prolong indefinitely.
	maxShellWait = 30 * time.Second
	// shellPollInterval is how often a condition is checked on real servers.
	shellPollInterval = 5 * time.Millisecond
)

// await lets time pass until the condition holds, or for at most maxShellWait.
func (r *shellRun) await(ctx context.Context, done func() bool) error {
	if r.stepped != nil {
		return r.simulate(ctx, maxShellWait, done)
	}
	for range maxShellWait / shellPollInterval {
		if err := r.backend.RunFor(ctx, shellPollInterval); err != nil || done() {
			return err
		}
	}
	return nil
}

func (r *shellRun) sleep(ctx context.Context, d time.Duration) error {
	if r.stepped == nil {
		return r.backend.RunFor(ctx, d)
	}
	return r.simulate(ctx, d, func() bool { return false })
}

// simulate takes simulator steps until the condition holds or the duration has passed. It applies the pending faults
// and picks as they become due.
func (r *shellRun) simulate(ctx context.Context, limit time.Duration, done func() bool) error {
	w := r.stepped.simulation.world
	for end := w.Now().Add(limit); ; {
		if r.observe != nil && !r.observe() {
			return errSeenEnough
		}
		switch due, ok := w.NextAt(); {
		case ctx.Err() != nil:
			return ctx.Err()
		case w.Err() != nil:
			return w.Err()
		case len(r.pending) > 0 && r.pending[0].Kind != CommandMove && r.pending[0].At <= w.Trace().Len():
			if err := r.applyPending(); err != nil {
				return err
			}
		case done():
			return nil
		case !ok || due > end:
			w.Advance(end)
			return nil
		default:
			w.Step()
		}
	}
}

// collect reports the events since the last call. It returns the terminals' output, starting with that of the given
// client. It also adds the events to effects, unless that is nil.
func (r *shellRun) collect(first string, effects *shellEffects) (lines []ShellLine) {
	t := r.backend.Trace()
	for ; r.seen < t.Len(); r.seen++ {
		e := r.cursor.At(r.seen)
		if effects != nil {
			effects.add(t, &e)
		}
		r.watches.update(t, &e)
		if event, ok := watcherEvent(&e); ok {
			c := r.clients[t.Name(e.Node)].console
			c.events = append(c.events, event)
		}
	}
	for _, name := range slices.Concat([]string{first}, r.plan.Processes) {
		c := r.clients[name]
		if c.console == nil || !c.idle() {
			continue
		}
		for _, event := range c.console.events {
			c.console.Notify(event)
		}
		lines = append(lines, c.console.lines...)
		c.console.lines, c.console.events = nil, nil
	}
	return lines
}

var (
	notificationTypes = map[trace.Op]zk.EventType{
		trace.Create: zk.EventCreated, trace.Delete: zk.EventDeleted, trace.Set: zk.EventDataChanged, trace.GetChildren: zk.EventChildrenChanged,
	}
	connectionStates = map[trace.ConnState]zk.State{
		trace.Connected: zk.StateConnected, trace.Disconnected: zk.StateDisconnected,
		trace.SessionExpired: zk.StateExpired, trace.SessionClosed: zk.StateClosed,
	}
)

// watcherEvent returns the event that a client's watcher receives at e, if there is one.
func watcherEvent(e *trace.Event) (zk.Event, bool) {
	if e.Kind == trace.Recv && e.Msg.Class == trace.Notice {
		kind, ok := notificationTypes[e.Msg.Op]
		return zk.Event{Type: kind, State: zk.StateConnected, Path: e.Msg.Path}, ok
	}
	for c := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		if e.Kind == trace.SessionUpdate && c.Old.ConnState != c.New.ConnState {
			state, ok := connectionStates[c.New.ConnState]
			return zk.Event{Type: zk.EventSession, State: state}, ok
		}
	}
	return zk.Event{}, false
}

// A refusal is the error for a line that the shell did not execute. It is formatted in the display language.
type refusal func() string

func (r refusal) Error() string { return r() }

func shellError(key string, args ...any) error {
	return refusal(shellNote(key, args...))
}

// A displayedError is an argument of a message. It is translated whenever the message is formatted.
type displayedError struct{ err error }

func (e displayedError) String() string { return i18n.ErrorText(e.err) }
