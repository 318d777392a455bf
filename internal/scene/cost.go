package scene

import (
	"sort"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A Cost counts the messages that it takes to hand a lock over: from the start of a release until the next client holds
// the lock and the other woken clients are waiting again.
type Cost struct {
	Notifications int `json:"notifications"`
	Requests      int `json:"requests"`
}

// ReleaseCost returns the cost of the last release before the cursor, as far as it has been paid. It returns nil if
// there is no release within maxLookBackEvents events.
//
// Only the releasing client and those that already want the lock count, each until it leaves that phase.
func ReleaseCost(c *trace.Cursor) *Cost {
	release, ok := lastRelease(c, c.N()-maxLookBackEvents)
	if !ok {
		return nil
	}
	start, releaser := c.Trace().Cursor(), c.At(release).Node
	start.Seek(release + 1)
	procs := start.State().Procs
	involved, awake := map[trace.Node]bool{releaser: true}, map[trace.Node]bool{}
	for n, p := range procs {
		if p.Phase == trace.Acquiring && p.Part.Lock == procs[releaser].Part.Lock {
			involved[trace.Node(n)] = true
		}
	}
	var counts trace.Counts
	for n, acquired := release+1, false; n < c.N() && (!acquired || len(awake) > 0); n++ {
		e := c.At(n)
		switch {
		case e.Kind == trace.Send && e.Msg.Class == trace.Notice && involved[e.Peer]:
			awake[e.Peer] = true
			counts.Event(&e)
		case e.Kind == trace.Wait:
			delete(awake, e.Node)
		case involved[e.Node], e.Msg.Class == trace.Notice && involved[releaser]:
			counts.Event(&e)
		}
		for _, change := range e.Changes {
			if p, ok := change.(*trace.ProcChange); ok && involved[p.Node] && (p.New.Phase != p.Old.Phase || p.New.Life == trace.Crashed) {
				acquired = acquired || p.Acquires()
				delete(involved, p.Node)
				delete(awake, p.Node)
			}
		}
	}
	return &Cost{counts.Notices, counts.Total()}
}

// lastRelease returns the last event before the cursor at which a release began, if it is later than the event after.
func lastRelease(c *trace.Cursor, after int) (event int, ok bool) {
	landmarks := c.Trace().Summary().Landmarks
	for i := sort.Search(len(landmarks), func(i int) bool { return landmarks[i].Event >= c.N() }) - 1; i >= 0 && landmarks[i].Event > after; i-- {
		if landmarks[i].Mark == trace.ReleasedMark {
			return landmarks[i].Event, true
		}
	}
	return 0, false
}

// String describes the cost in the display language.
func (c Cost) String() string {
	return msg.T("cost", "counts", i18n.JoinItems(msg.N("cost.notifications", c.Notifications), msg.N("cost.requests", c.Requests)))
}
