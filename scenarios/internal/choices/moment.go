package choices

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/internal/service"
	"lockstep/sim"
	"lockstep/trace"
)

// Messages holds the descriptions of nodes and pending events.
var Messages = i18n.Area("faults")

// Moment is a point of a run, with both its recorded state and its simulated world.
type Moment struct {
	at       int
	world    *sim.World
	service  *service.Descriptor
	config   *service.Config
	latency  time.Duration // the longest one-way latency of a link without faults
	cursor   *trace.Cursor
	state    *trace.State
	narrator story.Narrator
	view     *view.View
	clients  []status.Client // indexed by node
	queue    []trace.Node    // the waiting clients, in order
	servers  *view.Servers
	messages i18n.Messages
}

// At returns the moment after the first at events of a trace. The world must have been replayed to that point.
func At(t *trace.Trace, at int, w *sim.World, on *service.Descriptor, c *service.Config, latency time.Duration) *Moment {
	m := &Moment{at: at, world: w, service: on, config: c, latency: latency, cursor: t.Cursor(),
		narrator: story.Of(t), messages: Messages.For(on.Messages)}
	m.cursor.Seek(at)
	m.state, m.view = m.cursor.State(), view.At(m.cursor)
	m.servers = m.view.Servers()
	m.clients = status.All(m.cursor, m.view)
	m.queue = slices.DeleteFunc(m.view.Queue(), func(n trace.Node) bool { return m.proc(n).Phase != trace.Acquiring })
	return m
}

func (m *Moment) name(n trace.Node) string     { return m.world.Trace().Name(n) }
func (m *Moment) isServer(n trace.Node) bool   { return m.world.Trace().Nodes[n].Role == trace.Server }
func (m *Moment) proc(n trace.Node) trace.Proc { return m.state.Procs[n] }

func (m *Moment) say(key string, pairs ...string) string {
	text, _ := i18n.FormatPartial(m.messages, key, pairs...)
	return strings.TrimSpace(text)
}

// linkOf combines the faults on all links of a node.
func (m *Moment) linkOf(n trace.Node) trace.Link {
	var l trace.Link
	for k, state := range m.state.Links {
		if k.A == n || k.B == n {
			l.Partitioned = l.Partitioned || state.Partitioned
			l.Delay = max(l.Delay, state.Delay)
		}
	}
	return l
}

// formatDuration formats a rounded duration.
func (m *Moment) formatDuration(d time.Duration) string {
	if d < time.Second {
		return m.say("milliseconds", "n", strconv.FormatInt(d.Round(time.Millisecond).Milliseconds(), 10))
	}
	return m.say("seconds", "n", strconv.FormatFloat(d.Seconds(), 'f', 1, 64))
}
