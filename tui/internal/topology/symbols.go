package topology

import (
	"math"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/scene"
	"lockstep/tui/look"
)

// A symbol shows the state of a client. A dot that stands for several clients shows the symbol with the highest rank.
type symbol struct {
	sign string
	role look.Role
	rank int
}

func clientSymbol(c scene.Client) symbol {
	switch {
	case c.Conflict, c.State == scene.Stale:
		return symbol{"!", look.Bad, 6}
	case c.State == scene.Holding:
		return symbol{"●", look.Holder, 5}
	case c.State == scene.Crashed, c.State == scene.Failed:
		return symbol{"✗", look.Bad, 4}
	case c.Notified:
		return symbol{"◆", look.Note, 3}
	case c.State == scene.Waiting:
		return symbol{"○", look.Waiter, 2}
	case c.State == scene.Active:
		return symbol{"▸", look.Normal, 1}
	}
	return symbol{"·", look.Faint, 0}
}

// clientLabel returns a client's state label if it fits in w cells, or else the label's first word, or else "".
func clientLabel(c scene.Client, w int) string {
	return fit(w, c.Label, c.Label[:strings.IndexAny(c.Label+" ", " ,，（")])
}

// clientNote describes a client's fault, if any, and whether its session has expired or is about to. The result is at
// most w cells wide.
func clientNote(c scene.Client, w int) string {
	t := c.Session
	if c.Expired && c.Paused {
		return fit(w, i18n.JoinClauses(c.Note, msg.T("expired")), c.Note)
	}
	if c.Expired {
		return fit(w, msg.T("expired"), c.Note)
	}
	if t == nil || !t.Draining {
		return fit(w, c.Note, scene.Abbreviate(c.Note))
	}
	return fit(w, i18n.JoinClauses(c.Note, msg.T("session", "timer", gauge(t))), join(" ", c.Note, gauge(t)), join(" ", c.Note, t.Label),
		c.Note, scene.Abbreviate(c.Note))
}

// gauge formats a timer as a bar followed by the time left.
func gauge(t *scene.Timer) string {
	const cells = 6
	full := int(math.Ceil(cells * float64(t.Left) / float64(t.Total)))
	return strings.Repeat("▇", full) + strings.Repeat("░", cells-full) + " " + t.Label
}

// entryLabel returns the label and timer of an entry, or as much of them as fits in w cells.
func entryLabel(e scene.Entry, w int) string {
	if e.Timer == nil {
		return fit(w, e.Label, scene.Abbreviate(e.Label))
	}
	return fit(w, e.Label+" "+gauge(e.Timer), e.Label+" "+e.Timer.Label, e.Label, e.Timer.Label)
}

func entryRole(e scene.Entry) look.Role {
	switch {
	case e.Missing:
		return look.Faint
	case e.Grants:
		return look.Holder
	}
	return look.Normal
}

var edgeRoles = map[scene.EdgeKind]look.Role{scene.Owns: look.Normal, scene.Watches: look.Waiter, scene.Polls: look.Faint,
	scene.Suspended: look.Faint, scene.Notifies: look.Note}
