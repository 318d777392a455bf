package topology

import "lockstep/scenarios"

// drawRecipeTree fills the picture with the tree of a run of recipes. The parts are in the same order as in the picture of a lock:
// the service, the znodes, the clients, the headline, the traffic or the legend, and the lifelines.
func (p *Picture) drawRecipeTree() {
	const titleHeight, minTreeHeight = 1, 3
	if p.height <= titleHeight+minTreeHeight {
		p.drawCaption(0, p.height)
		return
	}
	counts := p.counts()
	if p.drawTitle(rect{-1, 0, p.width + 2, 1}, p.serverRows(p.width, Compact), counts) {
		counts = nil
	}
	caption := p.captionHeight(p.height - titleHeight - minTreeHeight)
	need := p.treeHeight()
	isCramped := titleHeight+need+caption >= p.height
	if isCramped && caption > 1 && p.fitsCaption(caption-1) {
		caption--
	}
	room := p.height - titleHeight - caption
	hasNetworkFault := len(p.scene.Links) > 0 || len(p.scene.Lost) > 0
	if room > need || hasNetworkFault {
		room-- // for the footer
	}
	const usualHeight = int(Boxed) - titleHeight // puts the headline where the picture of a lock has it
	height := min(room, max(need, usualHeight))
	p.drawTree(rect{0, titleHeight, p.width, height})
	p.drawCaption(titleHeight+height, caption)
	p.drawBeneathCaption(titleHeight+height+caption, []string{p.treeLegend()}, counts)
}

// treeHeight returns the lines that the largest tree of the run takes, with its clients.
func (p *Picture) treeHeight() (h int) {
	for _, s := range p.run {
		other := Picture{scene: s}
		h = max(h, len(s.Entries)+len(other.clientLines(p.width-2)))
	}
	return h
}

// OutlineHeight returns the lines, up to limit, that the outline of rec can fill at width w. The tree of clients that run no
// recipe can grow at any time, and so takes them all.
func (p *Pane) OutlineHeight(rec *scenarios.Recording, w, limit int) int {
	if p.isRecordedTree(rec) {
		return limit
	}
	const titleAndFooter = 2
	picture := Picture{width: w, run: p.run}
	return min(limit, picture.treeHeight()+picture.captionHeight(limit)+titleAndFooter+p.StripHeight(rec, UsualStripHeight))
}

// isRecordedTree reports whether rec is an outline because its clients run no recipe.
func (p *Pane) isRecordedTree(rec *scenarios.Recording) bool {
	return p.IsOutline(rec) && !p.run[0].IsRecipeTree()
}
