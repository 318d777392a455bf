package topology

import "lockstep/tui/pane"

// A Column is the picture of one of several runs that stand side by side. Its texts are not drawn, so that the screen can
// show once what the runs have in common.
type Column struct {
	Picture           []string
	Headline, Outlook string
	Alarm             bool     // the headline is a warning
	Faults            string   // a line with the faulty links and the writes to the account, or ""
	Totals            string   // the longest form of the message counts that fits, or ""
	Legend            []string // the forms of the legend, the longest first
}

// Column returns the picture of a lock in w cells, and its texts.
func (p *Pane) Column(m *pane.Moment, w int, size Size) Column {
	s := p.sceneAt(m)
	picture := newPicture(s, m.Look, w, int(size), p.run...)
	seats, _ := picture.drawLock(size, nil, nil)
	c := Column{
		Picture:  picture.Lines(),
		Headline: s.Headline,
		Outlook:  s.Outlook,
		Alarm:    s.Alarm,
		Totals:   fit(w-2, picture.counts()...),
	}
	for _, form := range picture.legend(seats.isCrowd()) {
		c.Legend = append(c.Legend, picture.transliterate(form))
	}
	withoutMessages := *s
	withoutMessages.Messages = nil // they would stay in flight for as long as only the other runs advance
	if line := newPicture(&withoutMessages, m.Look, w, 1); line.drawTraffic(0) > 0 {
		c.Faults = line.Lines()[0]
	}
	return c
}
