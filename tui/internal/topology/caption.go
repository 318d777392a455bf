package topology

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/text/cells"
)

// drawScene fills the picture with the lock, its headline, and the traffic or the legend. The size of the lock depends only on the
// size of the picture.
func (p *Picture) drawScene() {
	w, h := p.width, p.height
	switch {
	case w < minWidth || h == 0:
		return
	case p.scene.Tree:
		p.drawOutline()
		return
	case h < int(Compact):
		p.drawCaption(0, h)
		return
	}
	size := Compact
	if h >= Boxed.Spaced(p.spacing)+p.usualLinesBelow() {
		size = Boxed
	}
	counts := p.counts()
	seats, hasCounts := p.drawLock(size, nil, counts)
	if hasCounts {
		counts = nil
	}
	top := size.Spaced(p.spacing)
	p.drawLosses(seats)
	lines := p.captionHeight(h - top)
	if !p.hasHeadlines() { // blank lines in their place would widen the gap below the clients
		lines = 0
	}
	isCramped := h-top-lines < max(1, min(p.stripHeight, UsualStripHeight))
	if isCramped && lines > 1 && p.fitsCaption(lines-1) {
		lines-- // the footer or the lifelines have a better use for the last line
	}
	if p.axisReplacesCaption(h - top) {
		p.drawFooter(top, h-top-minStripHeight, nil, counts)
		p.drawStrip(rect{0, h - minStripHeight, w, minStripHeight})
		return
	}
	p.drawCaption(top, lines)
	p.drawBeneathCaption(top+lines, p.legend(seats.isCrowd()), counts)
}

// axisReplacesCaption reports whether one lifeline and its axis leave the caption none of the h lines beneath the picture. The text
// that leaves so few lines tells what the caption would. It need not name a faulty link, so that keeps a line.
func (p *Picture) axisReplacesCaption(h int) bool {
	if !p.keepsAxis || p.stripHeight == 0 {
		return false
	}
	if len(p.scene.Links) == 0 {
		return h == minStripHeight
	}
	besideCaption := 1 + look.Width(i18n.JoinSentences(p.scene.Headline, p.scene.Outlook)) + footerSpacing
	return h == minStripHeight+1 && !p.namesLinksFrom(besideCaption)
}

// drawBeneathCaption divides the lines from y on between the footer and the lifelines. If the lifelines need them all, the traffic
// moves beside the caption. A faulty link that does not fit there keeps a line of its own. On a screen with gaps, the lifelines
// have a frame in place of the gaps around them.
func (p *Picture) drawBeneathCaption(y int, legend, counts []string) {
	room := p.height - y
	if p.spacing.Gap > 0 {
		p.drawFooter(y, min(room, 1), legend, counts)
		p.drawSpacedStrip(rect{0, y + 1, p.width, room - 1})
		return
	}
	strip := min(p.stripHeight, room, max(room-1, UsualStripHeight))
	beside := p.firstFreeColumn(y-1) + footerSpacing
	if strip == room && !p.namesLinksFrom(beside) {
		strip--
	}
	if strip < minStripHeight {
		p.drawFooter(y, room, legend, counts)
		return
	}
	footer := min(room-strip, maxFooterHeight)
	if footer == 0 {
		p.drawTraffic(beside, y-1, p.width-1-beside)
	}
	p.drawFooter(y, footer, legend, counts)
	p.drawStrip(rect{0, y + footer, p.width, strip})
}

// drawSpacedStrip draws any lifelines in r, on a screen with gaps. A tall dialog may leave no room for their frame.
func (p *Picture) drawSpacedStrip(r rect) {
	switch {
	case p.stripHeight == 0, r.h < minStripHeight:
	case r.h < minStripHeight+frameHeight:
		p.drawStrip(r)
	default:
		p.drawFramedStrip(r)
	}
}

// usualLinesBelow returns the lines that usually describe the picture: the headline, if the run has any, and the footer.
func (p *Picture) usualLinesBelow() int {
	if !p.hasHeadlines() {
		return maxFooterHeight
	}
	return PaneHeight(p.width, 0)
}

// hasHeadlines reports whether any scene of the run has a headline. A run without a lock has none.
func (p *Picture) hasHeadlines() bool {
	return slices.ContainsFunc(p.run, func(s *scene.Scene) bool { return s.Headline != "" })
}

// firstFreeColumn returns the column after the last text on line y.
func (p *Picture) firstFreeColumn(y int) int {
	x := p.width
	for x > 0 && !p.canvas.At(x-1, y).Used {
		x--
	}
	return x
}

// PaneHeight returns the height at which [Pane.Draw] has room for a picture of the given size, its headline and one more line.
func PaneHeight(w int, size Size) int { return int(size) + usualCaptionHeight(w) + 1 }

func usualCaptionHeight(w int) int {
	const usualLength, maxLines = 70, 3
	return min(ceilDiv(usualLength, max(1, w-2)), maxLines)
}

// captionHeight returns the number of lines, up to limit, that fits every headline of the run.
func (p *Picture) captionHeight(limit int) int {
	lines, w := usualCaptionHeight(p.width), p.width-2
	for _, s := range p.run {
		if look.Width(s.Headline) > w {
			lines = max(lines, len(look.Wrap(s.Headline, w)))
		}
	}
	return min(lines, limit)
}

// fitsCaption reports whether the headline of the scene fits in the given number of lines.
func (p *Picture) fitsCaption(lines int) bool {
	return len(look.Wrap(p.scene.Headline, p.width-2)) <= lines
}

// drawCaption draws the scene's headline and, if it fits, its outlook, in h lines from line top.
func (p *Picture) drawCaption(top, h int) {
	if h == 0 {
		return
	}
	p.endTarget()
	s, w, role := p.scene, p.width-2, look.Title
	if s.Alarm {
		role = look.Bad
	}
	lines := look.Wrap(s.Headline, w)
	if len(lines) > h {
		lines = lines[:h]
		lines[h-1] = cells.Truncate(lines[h-1], w-1, "") + "…"
	}
	for y, line := range lines {
		p.text(1, top+y, line, role)
	}
	if outlook := look.Wrap(s.Outlook, w); len(lines)+len(outlook) <= h {
		for y, line := range outlook {
			p.text(1, top+len(lines)+y, line, look.Note)
		}
	} else {
		x := look.Width(lines[len(lines)-1]) + 1
		p.text(1+x, top+len(lines)-1, fit(w-x, s.Outlook), look.Note)
	}
}

// maxFooterHeight gives the traffic and the legend a line each.
const maxFooterHeight = 2

// footerSpacing separates the parts of a line beneath the picture.
const footerSpacing = 3

// drawFooter draws the traffic on line y, and the legend on the next. If h is 1, the traffic takes the place of
// the legend. The counts go at the right end of the last of those lines, if they fit.
func (p *Picture) drawFooter(y, h int, legend, counts []string) {
	if h <= 0 {
		return
	}
	p.endTarget()
	end := p.drawTraffic(1, y, p.width-2)
	if h > 1 {
		y, end = y+1, 0
	}
	if end == 0 {
		room := p.width - 2
		if len(counts) > 0 {
			room -= look.Width(counts[0]) + footerSpacing
		}
		text := cmp.Or(fit(room, legend...), fit(p.width-2, legend...))
		p.text(1, y, text, look.Faint)
		end = 1 + look.Width(text)
	}
	text := fit(p.width-1-end-footerSpacing, counts...)
	p.text(p.width-1-look.Width(text), y, text, look.Faint)
}

// counts returns the forms of the message counts, the longest first.
func (p *Picture) counts() []string {
	s := p.scene
	if s.OnlyRelease || s.HasOnlyAccount() {
		return nil
	}
	requests := story.Thousands(s.Requests)
	return []string{
		msg.T("counts", "requests", requests, "notifications", story.Thousands(s.Notifications)),
		msg.T("counts.short", "requests", requests),
	}
}
