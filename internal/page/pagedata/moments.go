package pagedata

import (
	"fmt"
	"reflect"
	"slices"
	"unicode/utf8"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A moment holds what the page shows beside a picture from the middle of a step, so that the narration and the panes do
// not run ahead of it. Whatever it omits is as at the end of the step.
type moment struct {
	Told  int              `json:"told,omitempty"`  // the code points of the narration that the picture has reached
	Panes map[string][]int `json:"panes,omitempty"` // indexes in topology.Lines
	Code  *codePositions   `json:"code,omitempty"`
}

// lead returns the first client that the narration of a step tells about by itself, or trace.NoNode.
func lead(m *pane.Moment) trace.Node {
	reasons := m.Reasons()
	for i := range reasons {
		if _, subject := reasons.Source(i); subject != trace.NoNode && m.Rec.Trace.Nodes[subject].Role == trace.Process {
			return subject
		}
	}
	return trace.NoNode
}

// toldBefore returns the length, in code points, of the narration up to and including the sentence that is in progress
// before an event. It returns 0 if that is the last sentence.
func toldBefore(m *pane.Moment, event int) int {
	reasons := m.Reasons()
	for i := range len(reasons) - 1 {
		if happens, _ := reasons.Source(i); happens >= event {
			return utf8.RuneCountInString(reasons[:i+1].String())
		}
	}
	return 0
}

// A momentEncoder stores each distinct line of a pane once, because most lines outlast many moments.
type momentEncoder struct {
	cursor  *trace.Cursor
	lines   []Line
	indexes map[string]int
}

func newMomentEncoder(rec *scenarios.Recording) *momentEncoder {
	return &momentEncoder{cursor: rec.Trace.Cursor(), indexes: map[string]int{}}
}

// encode returns the moment of each still of a step's frame, by its event.
func (enc *momentEncoder) encode(s walkthrough.Step, frame *svg.Frame) map[int]moment {
	var events []int
	for _, beat := range slices.Concat(frame.Waves, frame.Each) {
		if beat.Still >= 0 {
			events = append(events, beat.Event)
		}
	}
	if events == nil {
		return nil
	}
	return enc.encodeEvents(s, events...)
}

// encodeEvents returns the moment before each of the given events of a step.
func (enc *momentEncoder) encodeEvents(s walkthrough.Step, events ...int) map[int]moment {
	slices.Sort(events)
	finalPanes, finalCode := paneLines(s.Panes, s.Moment), positionsAt(s.Moment)
	moments := map[int]moment{}
	for _, event := range slices.Compact(events) {
		enc.cursor.Seek(event)
		m := &pane.Moment{Rec: s.Moment.Rec, Cursor: enc.cursor, Look: s.Moment.Look, Narrator: s.Moment.Narrator,
			Follow: trace.NoNode, From: min(s.From, event)}
		out := moment{Told: toldBefore(s.Moment, event), Panes: map[string][]int{}}
		for i, lines := range paneLines(s.Panes, m) {
			if !reflect.DeepEqual(lines, finalPanes[i]) {
				out.Panes[s.Panes[i].Name()] = enc.store(lines)
			}
		}
		if code := positionsAt(m); !reflect.DeepEqual(code, finalCode) {
			out.Code = code
		}
		moments[event] = out
	}
	return moments
}

// paneLines returns the lines of each pane at m.
func paneLines(panes []pane.TextPane, m *pane.Moment) [][]Line {
	all := make([][]Line, len(panes))
	for i, p := range panes {
		for _, parts := range p.Lines(m) {
			all[i] = append(all[i], Parts(parts))
		}
	}
	return all
}

func (enc *momentEncoder) store(lines []Line) []int {
	indexes := []int{}
	for _, line := range lines {
		key := fmt.Sprintf("%q", line)
		if _, known := enc.indexes[key]; !known {
			enc.indexes[key] = len(enc.lines)
			enc.lines = append(enc.lines, line)
		}
		indexes = append(indexes, enc.indexes[key])
	}
	return indexes
}
