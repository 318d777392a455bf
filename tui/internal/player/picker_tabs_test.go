package player

import (
	"math/rand/v2"
	"slices"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// tabColumns returns the column at which each tab of the open picker starts, by name.
func tabColumns(p *picker) map[string]int {
	columns := map[string]int{}
	for i, tab := range p.tabs {
		columns[tab.name] = slices.Index(p.tabAtColumn, i)
	}
	return columns
}

func TestTabsKeepTheirPlaces(t *testing.T) {
	tier.Slow(t)
	const moves = 4
	for _, lesson := range uitest.SampleLessons(t) {
		t.Run(lesson, func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(slices.Index(scenarios.Names(), lesson)), 1))
			d := openPicture(t, lesson, 3)
			d.m.SetSize(120, 36)
			known := map[string]int{}
			for move := range moves {
				d.press("f").screen()
				p, ok := d.m.overlay.(*picker)
				if !ok && move == 0 {
					t.Fatalf("f opens no menu:\n%s", d.screen())
				}
				if !ok || len(d.m.currentBranch().processes()) > maxReservedTabs { // the run has stopped, or only a few clients have tabs
					return
				}
				if p.tab != 0 || p.tabs[0].group != nextTab {
					t.Errorf("the menu opens on %s", p.tabs[p.tab].name)
				}
				for name, column := range tabColumns(p) {
					if before, isKnown := known[name]; isKnown && before != column {
						t.Errorf("after %q, the tab %s has moved from column %d to %d", moveNames(d.m.Recording()), name, before, column)
					}
					known[name] = column
				}
				d.makeRandomMove(p, random)
			}
		})
	}
}

// makeRandomMove makes a move of a client or a server, and steps to the point at which the run is idle.
func (d *driver) makeRandomMove(p *picker, random *rand.Rand) {
	var tabs []int
	for i, tab := range p.tabs {
		if !tab.isIdle && tab.group != setupTab {
			tabs = append(tabs, i)
		}
	}
	tab := tabs[random.IntN(len(tabs))]
	p.selectEntry(tab, random.IntN(len(p.tabs[tab].entries)))
	d.press("enter")
	if d.m.overlay == nil && d.m.Recording().Driven() {
		d.press("G")
	}
	d.m.closeOverlay()
}
