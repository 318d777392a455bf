package pagedata

import (
	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A keyStep is the moment that the page shows with the summary.
type keyStep struct {
	Step    int    `json:"step"` // counting from 0
	Caption string `json:"caption"`

	// If the moment is before the end of its step, it has its own frame, which follows those of the steps.
	Frame  int     `json:"frame,omitempty"`
	Moment *moment `json:"moment,omitempty"`

	from, to int // the range of its events
}

// keyStepOf returns the step that the summary is about.
func keyStepOf(rec *scenarios.Recording) *keyStep {
	key := keystep.Of(rec)
	return &keyStep{Step: key.Index, Caption: key.Caption(), from: key.Events.From, to: key.Events.End}
}

// addFrame draws the moment as the last frame of a picture.
func (k *keyStep) addFrame(p *Picture, layout *scene.Layout, rec *scenarios.Recording) {
	c := rec.Trace.Cursor()
	c.Seek(k.to)
	k.Frame = len(p.Wide.Frames)
	p.Add(layout.WithCalls(c, k.from, playback.CountedBefore(rec, k.from)), k.from, k.to, trace.NoNode)
}
