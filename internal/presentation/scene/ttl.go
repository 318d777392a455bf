package scene

import (
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// A ttlPeriod is the time to live of a znode, which starts again whenever the znode is modified.
type ttlPeriod struct {
	start  trace.Time
	length time.Duration
}

// noteTTL records the period that a change to a TTL znode starts. Traces of earlier versions do not have its length.
func (x *runIndex) noteTTL(c *trace.Cursor, e *trace.Event, change *trace.ZnodeChange) {
	written := revision{change.Key.Path, change.New.Mzxid}
	if _, known := x.ttls[written]; known || change.New.Mode != trace.TTLZnode {
		return
	}
	length := x.ttls[revision{written.path, change.New.Czxid}].length
	if request := fact.Origin(c, *e).Msg; request.Mode == trace.TTLZnode && asksToWrite(&request, written.path) {
		length = time.Duration(request.Number) * time.Millisecond
	}
	if length > 0 {
		x.ttls[written] = ttlPeriod{e.At, length}
	}
}

// addTTLs gives a timer to each TTL znode that can expire, which one with children cannot.
func (b *builder) addTTLs() {
	if len(b.ttls) == 0 || b.hasServerClockJumped() { // servers measure a TTL with their wall clocks
		return
	}
	for i := range b.Entries {
		e := &b.Entries[i]
		period, ok := b.ttls[revision{e.Path, b.znode(e.Path).Mzxid}]
		if !ok || e.parent {
			continue
		}
		e.Timer = newTimer(period.length-b.now.Sub(period.start), period.length, true)
		if e.Timer.Left == 0 {
			e.Timer.Label = treeText.T("ttl.elapsed")
		}
	}
}
