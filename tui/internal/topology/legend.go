package topology

import (
	"slices"

	"lockstep/internal/presentation/scene"
)

// Legend returns the forms of the text that explains the wires of some scenes, the longest first.
func Legend(scenes ...*scene.Scene) []string {
	dotted := msg.T("legend.waits")
	if hasEdge(scenes, (*scene.Scene).IsMereWatch) {
		dotted = msg.T("legend.watches")
	}
	return []string{msg.T("legend.lines", "solid", msg.T("legend."+solidVerb(scenes)), "dotted", dotted)}
}

// solidVerb returns the last part of the message key for the solid wires of some scenes.
func solidVerb(scenes []*scene.Scene) string {
	has := func(verb string) bool {
		return hasEdge(scenes, func(s *scene.Scene, e scene.Edge) bool { return s.Entries[e.Entry].Verb(e.Kind) == verb })
	}
	switch {
	case !has("claims"):
		return "owns"
	case !has("owns"):
		return "claims"
	}
	return "either"
}

func hasEdge(scenes []*scene.Scene, match func(*scene.Scene, scene.Edge) bool) bool {
	return slices.ContainsFunc(scenes, func(s *scene.Scene) bool {
		return slices.ContainsFunc(s.Edges, func(e scene.Edge) bool { return match(s, e) })
	})
}

// legendScenes returns the scenes that the legend must suit, so that its words do not change from step to step.
func (p *Picture) legendScenes() []*scene.Scene { return append(slices.Clip(p.run), p.scene) }

// legend returns the forms of the legend for the scene, the longest first.
func (p *Picture) legend(isCrowd bool) []string {
	switch {
	case p.scene.HasOnlyAccount():
		return nil
	case isCrowd:
		return []string{msg.T("legend.dots")}
	}
	lines := Legend(p.legendScenes()...)
	if slices.ContainsFunc(p.scene.Edges, func(e scene.Edge) bool { return e.Kind == scene.Suspended }) {
		return append([]string{lines[0] + "  " + msg.T("legend.suspended"), msg.T("legend.suspended")}, lines...)
	}
	return lines
}

// treeLegend returns the legend of an outline.
func (p *Picture) treeLegend() string { return msg.T("legend.tree." + solidVerb(p.legendScenes())) }
