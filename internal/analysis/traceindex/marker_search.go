package traceindex

import "lockstep/trace"

// maxMarkerEvents limits the search for markers to the start of a long run, which only repeats its kinds of znode.
const maxMarkerEvents = 10_000

// A markerSearch follows one trace, which may still grow.
type markerSearch struct {
	reader  *reader
	events  int // the number that reader has read
	markers Markers
}

// Every moment of a run needs the same markers.
var searches Cache[markerSearch]

// MarkersOf returns the markers of a run, finished or not. The caller must not modify the result.
func MarkersOf(t *trace.Trace) Markers {
	if !t.Kept() {
		return nil
	}
	return searches.Update(t, func(s *markerSearch) { s.catchUp(t) }).markers
}

func (s *markerSearch) catchUp(t *trace.Trace) {
	end := min(t.Len(), maxMarkerEvents)
	if s.events == end {
		return
	}
	if s.reader == nil {
		s.reader = newReader()
	}
	requests := t.Cursor() // a lookup through c would overwrite the changes of e
	for c := t.Cursor(); s.events < end; s.events++ {
		e := c.At(s.events)
		s.reader.read(requests, &e)
	}
	s.markers = s.reader.markers()
}
