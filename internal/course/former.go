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

// Missed returns the items before a position that the learner has never met, because the course changed after they had
// passed there. These are repairs whose exercise they have solved, and items that have moved within their current chapter.
func Missed(position string, finished, hasMet func(*Item) bool) (missed []*Item) {
	at := cmp.Or(Find(position), Successor(position))
	if at == nil && position != End {
		return nil
	}
	for _, it := range Items() {
		if it == at {
			break
		}
		wasAdded := it.Repair && finished(it.Next())
		wasMoved := it.Moved && at != nil && at.Chapter == it.Chapter
		if !hasMet(it) && (wasAdded || wasMoved) {
			missed = append(missed, it)
		}
	}
	return missed
}

// MissedNotice names the result of [Missed] to a learner who has not finished the course.
func MissedNotice(missed []*Item) string {
	var names []string
	for _, it := range missed {
		names = append(names, msg.T("missed.item", "title", it.Title(), "chapter", it.Chapter.Number))
	}
	return msg.T("missed", "items", i18n.List(names))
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
