package scene

import (
	"sort"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A Cost counts the messages that have been sent since a client began to release a lock.
type Cost struct {
	Notifications int `json:"notifications"`
	Requests      int `json:"requests"`
}

// ReleaseCost returns the cost of the last release before the cursor. It returns nil if there is none within
// maxLookBackEvents events.
func ReleaseCost(c *trace.Cursor) *Cost {
	release, ok := lastRelease(c, c.N()-maxLookBackEvents)
	if !ok {
		return nil
	}
	var counts trace.Counts
	for n := release; n < c.N(); n++ {
		e := c.At(n)
		counts.Event(&e)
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
