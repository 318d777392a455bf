package course

import (
	"cmp"

	"lockstep/internal/i18n"
)

// Successors maps the ID of each item that has left the course to the ID of the item that now covers its topic.
var Successors = map[string]string{
	"watch.crash-persistent":  "fix.crash-persistent",
	"type.herd":               "watch.herd",
	"watch.predecessor-died":  "fix.predecessor-died",
	"watch.gone-before-watch": "break.queue-unseen",
	"fix.gone-before-watch":   "break.queue-unseen",
	"break.queue":             "watch.session-expiry",
	"watch.gc-pause":          "break.last-check",
	"type.fencing":            "fix.last-check",
	"type.version":            "watch.last-check",
	"watch.second-try":        "fix.orphan",
	"fix.second-try":          "fix.orphan",
}

// Successor returns the item that replaces one that has left the course, or nil if id names no such item.
func Successor(id string) *Item { return Find(Successors[id]) }

// Upgrade converts a position that was stored in the former course, which ran from watch.herd to write.own-lock. A learner
// who was at its start, or had finished it, resumes at the first unfinished item.
func Upgrade(position string, finished func(*Item) bool) string {
	if position == "watch.herd" || FinishedFormer(position, finished) {
		return Items()[0].ID()
	}
	return position
}

// FinishedFormer reports whether a learner with a position in the former course had reached its end.
func FinishedFormer(position string, finished func(*Item) bool) bool {
	return position == End || finished(Find("write.own-lock"))
}

// AdditionsNotice tells a learner who had finished the former course why there is more to do.
func AdditionsNotice() string { return i18n.Display.T("course.added") }

// Rewind returns the position from which to look for unfinished items: in a reordered chapter, that of its first item.
func Rewind(position string) string {
	if it := cmp.Or(Find(position), Successor(position)); it != nil && it.Chapter.Reordered {
		return it.Chapter.Items[0].ID()
	}
	return position
}

// MissedRepairs returns the repairs that a learner at the end of the course has never met, although they have solved the
// exercise that follows. Those were added after the learner had passed them.
func MissedRepairs(position string, finished, hasMet func(*Item) bool) (missed []*Item) {
	for _, it := range Items() {
		if position == End && it.Repair && !hasMet(it) && finished(it.Next()) {
			missed = append(missed, it)
		}
	}
	return missed
}

// RepairsNotice tells a learner who had finished the course without the repairs what is new.
func RepairsNotice() string {
	var titles []string
	for _, it := range Items() {
		if it.Repair {
			titles = append(titles, msg.T("quoted", "title", it.Title()))
		}
	}
	return msg.T("added", "items", i18n.List(titles))
}
