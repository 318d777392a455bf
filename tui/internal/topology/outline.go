package topology

import (
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
)

// drawOutline fills the picture with a run whose scenes are trees. The parts are in the same order as in the picture of a lock:
// the service, the znodes, the clients, the headline, the traffic or the legend, and the lifelines.
func (p *Picture) drawOutline() {
	if p.height <= minTreeHeight {
		p.drawCaption(0, p.height)
		return
	}
	h, need := p.height-p.spacing.Gap, p.outlineHeight()
	caption := 0
	if p.hasHeadlines() {
		caption = p.captionHeight(h - minTreeHeight)
	}
	if isCramped := need+caption >= h; isCramped && caption > 1 && p.fitsCaption(caption-1) {
		caption--
	}
	room := h - caption
	hasNetworkFault := len(p.scene.Links) > 0 || len(p.scene.Lost) > 0
	hasSpareRows := room > need || p.spacing.Gap > 0
	needsFooter := hasSpareRows || hasNetworkFault || !p.scene.IsRecipeTree()
	if needsFooter && room > minTreeHeight {
		room--
	}
	height := max(min(room, need), room-p.framedStripHeight())
	const ampleZnodes = 9 // a tree that is larger still would lose rows anyway
	hasRowsForBoxes := height >= TreeHeight(min(p.mostZnodes(), ampleZnodes))
	clients := p.placeClients(height, hasRowsForBoxes)
	frame, counts := rect{0, 0, p.width, clients.y}, p.counts()
	if p.drawTree(frame, frame.interior(), clients, counts) {
		counts = nil
	}
	top := height + p.spacing.Gap
	p.drawCaption(top, caption)
	p.drawBeneathCaption(top+caption, []string{p.treeLegend()}, counts)
}

// framedStripHeight returns the lines that the lifelines can fill, including any frame.
func (p *Picture) framedStripHeight() int {
	if p.stripHeight == 0 {
		return 0
	}
	return min(p.stripHeight, UsualStripHeight) + StripFrameHeight(p.spacing)
}

func (p *Picture) mostZnodes() (n int) {
	for _, s := range p.run {
		n = max(n, len(s.Entries))
	}
	return n
}

// outlineHeight returns the lines that the largest tree of the run takes with its frame and its clients. Those count as boxes only
// on a screen with gaps.
func (p *Picture) outlineHeight() int {
	if p.spacing.Gap > 0 && p.clientColumnWidth() > 0 {
		return TreeHeight(p.mostZnodes())
	}
	return frameHeight + p.mostZnodes() + p.clientListHeight()
}

// OutlineHeight returns the lines, up to limit, that the outline of rec can fill at width w, without its lifelines. The tree of
// clients that run no recipe can grow at any time, and so takes them all.
func (p *Pane) OutlineHeight(rec *scenarios.Recording, w, limit int, spacing chrome.Spacing) int {
	if p.isRecordedTree(rec) {
		return limit
	}
	const footerHeight = 1
	picture := Picture{width: w, run: p.run, spacing: spacing}
	return min(limit, picture.outlineHeight()+spacing.Gap+picture.captionHeight(limit)+footerHeight)
}

// isRecordedTree reports whether rec is an outline because its clients run no recipe.
func (p *Pane) isRecordedTree(rec *scenarios.Recording) bool {
	return p.IsOutline(rec) && !p.run[0].IsRecipeTree()
}
