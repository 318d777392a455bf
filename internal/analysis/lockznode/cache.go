package lockznode

import (
	"runtime"
	"sync"
	"weak"

	"lockstep/trace"
)

// maxMarkerEvents limits the search for markers to the start of a long run, which only repeats its kinds of znode.
const maxMarkerEvents = 10_000

// A markerSearch follows one trace, which may still grow.
type markerSearch struct {
	mu      sync.Mutex
	reader  *reader
	events  int // the number that reader has read
	markers Markers
}

// searches maps a weak pointer to each trace to its *markerSearch. Every moment of a run needs the same markers.
var searches sync.Map

// MarkersOf returns the markers of a run, finished or not. The caller must not modify the result.
func MarkersOf(t *trace.Trace) Markers {
	if !t.Kept() {
		return nil
	}
	s := searchOf(t)
	s.mu.Lock()
	defer s.mu.Unlock()
	if end := min(t.Len(), maxMarkerEvents); s.events < end {
		for c := t.Cursor(); s.events < end; s.events++ {
			e := c.At(s.events)
			s.reader.read(&e)
		}
		s.markers = s.reader.markers()
	}
	return s.markers
}

func searchOf(t *trace.Trace) *markerSearch {
	key := weak.Make(t)
	s, ok := searches.Load(key)
	if !ok {
		s, _ = searches.LoadOrStore(key, &markerSearch{reader: newReader()})
		runtime.AddCleanup(t, searches.Delete, any(key))
	}
	return s.(*markerSearch)
}
