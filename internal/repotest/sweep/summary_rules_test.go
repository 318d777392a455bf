package sweep

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"lockstep/internal/analysis/recap"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/record/usermove"
	"lockstep/scenarios"
	"lockstep/trace"
)

// ownText returns the exact lines that the summary of a run may take from its scenario, or add to introduce the outcome.
func ownText(rec *scenarios.Recording) []string {
	msg, card, r := i18n.Area("summary"), rec.Plan.Card, rec.Result
	lines := []string{msg.T("end.definition", "text", card.Means), msg.T("end.hint", "text", card.Hint), card.Outcome(r),
		msg.T("end.other"), walkthrough.ServiceOrder(&rec.FinishedRun)}
	if rec.Stopped != nil {
		lines = append(lines, msg.T("end.stopped", "why", rec.Stopped))
	}
	lines = append(lines, endingText(rec)...)
	if steps := rec.Steps(); steps[len(steps)-1].End < rec.Trace.Len() {
		lines = append(lines, i18n.Area("caveat").T("unseen-rest"))
	}
	total, passed := len(r.Expectations), countPassed(r)
	lines = append(lines, msg.T("end.some.w", "n", passed, "of", total, "failed", total-passed))
	for _, text := range card.Observations(r) {
		// The player shows an observation as a sentence, which keeps the case of a name at its start.
		lines = append(lines, text, text+".", capitalized(text), capitalized(text)+".")
	}
	return lines
}

// endingText returns the ending of a run that was played out. TestFinish checks it.
func endingText(rec *scenarios.Recording) []string {
	if f := rec.Findings().Ending; f != nil {
		return []string{recap.Ending(rec.Trace, f)}
	}
	return nil
}

func capitalized(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:size]) + text[size:]
}

func countPassed(r *scenarios.Result) int {
	return len(slices.DeleteFunc(slices.Clone(r.Expectations), func(e scenarios.ExpectationResult) bool { return !e.OK }))
}

// summaryRules cover the summary of a run. Their evidence is its end.
var summaryRules = slices.Concat(waitRules, []rule{
	{holding, "outcome.harmless", func(c claim) bool { return c.m.account().balance == c.m.account().due }},
	{holding, "outcome.safe", func(c claim) bool { return c.maxHolders == 0 }},
	{holding, "outcome.unused outcome.errors", func(c claim) bool { return len(acquisitions(c.incidents)) == 0 }},
	{failing, "outcome.errors", func(c claim) bool {
		return c.m.first(0, never, func(e *trace.Event) bool { return e.Kind == trace.Phase && e.Text == c.arg("error") }) != nil
	}},
	{holding, "outcome.queued", is("holders", isGranted)},
	{waiting, "outcome.holds outcome.harmless", func(c claim) bool { return len(c.clients(c.wants)) == 0 }},
	{waiting, "outcome.waits outcome.queued", areAll("who", (*fold).wants)},
	{failing, "outcome.errored", is("who", hasFailed)},
	{waiting, "outcome.jobs.done", isAt("who", inPhase(trace.Done))},
	{waiting, "outcome.jobs.idle", isAt("who", inPhase(trace.Idle, trace.NotStarted))},
	{waiting, "outcome.jobs.unfinished", is("who", func(f *fold, name string) bool { return f.procs[name].Phase != trace.Done })},
	{waiting, "outcome.jobs.waiting", is("who", func(f *fold, name string) bool { return f.waits(name) && f.procs[name].WaitOn != "" })},
	{failing, "outcome.jobs.paused", isAt("who", isPaused)},
	{failing, "outcome.jobs.crashed", is("who", (*fold).crashed)},

	{failing, "past.faults", func(c claim) bool {
		// The last separator of the list is "and", and a long list is cut short.
		list, more := c.arg("faults"), 0
		if others, last, ok := strings.CutLast(list, " and "); ok {
			more, _ = strconv.Atoi(strings.TrimSuffix(last, " more"))
			list = others
			if more == 0 {
				list += ", " + last
			}
		}
		c.args = map[string]string{"faults": list}
		injected := slices.DeleteFunc(about(c.incidents, suffers, ""), c.isRepair)
		return c.includes("faults", faultLists) && len(faultLists.parse(list))+more == len(injected)
	}},
	{failing, "past.new_session", happenedAt("who", "at", replacesSession)},
	{deleting, "past.deleted", func(c claim) bool {
		isDeleted := did(about(c.at("at"), losesZnode, c.arg("znode")), losesZnode)(c.arg("owner"))
		return isDeleted && slices.ContainsFunc(c.m.requests[c.node("who")], func(x *exchange) bool {
			return x.request.Op == trace.Delete && isDisplayedAs(x.request.Path, c.arg("znode")) && x.reply.Err == ""
		})
	}},
	{holding, "past.violation past.violation.session past.violation.former past.violation.lease past.violation.key", happenedAt("who", "at", acquires)},
	{holding, "past.violation past.violation.session past.violation.former past.violation.lease past.violation.key past.permits",
		happenedAt("names", "at", overlaps)},
	{counting, "past.permits", func(c claim) bool { return slices.Contains(slices.Collect(maps.Values(c.permits)), c.number("n")) }},
	{failing, "past.violation.session", lostSessionAt("names", "expired", currentSession)},
	{failing, "past.violation.former", lostSessionAt("names", "expired", formerSession)},
	{failing, "past.violation.lease", happenedAt("names", "expired", losesLease)},
	{failing, "past.violation.key", func(c claim) bool {
		return c.time("expired") <= c.time("at") && nil != c.m.first(0, never, func(e *trace.Event) bool {
			return e.Kind == trace.Work && e.Work.Kind == trace.KeyExpires && e.At.String() == c.arg("expired")
		})
	}},
	{holding, "past.overwritten", func(c claim) bool {
		c.during = c.at("at")
		return c.someIncident(writes, func(i incident) bool {
			return c.eachNode("names", func(n trace.Node) bool { return c.m.deposits[i.event].overwritten[n] > 0 })
		})
	}},
	{holding, "past.stale", is("who", isStale)},
	{holding, "past.stale", func(c claim) bool {
		return c.eachNode("who", func(n trace.Node) bool { return c.m.hadEntry(n, "") })
	}},
	{failing, "past.rejected", func(c claim) bool {
		c.during = c.at("at")
		token, _ := strconv.ParseInt(c.arg("token"), 0, 64)
		return c.someIncident(writeIsRejected, func(i incident) bool { return c.m.exchanges[i.event].request.Number == token })
	}},
	{failing, "past.rejected.negative", func(c claim) bool {
		c.during = c.at("at")
		return c.someIncident(writeIsRejected, func(i incident) bool { return c.m.exchanges[i.event].request.Number < 0 })
	}},
	{failing, "past.failed", func(c claim) bool {
		c.during = c.at("at")
		return c.someIncident(fails, c.givesReason)
	}},
	{counting, "end.counts end.counts.unlocked", func(c claim) bool { return c.number("requests") == c.requests && c.number("messages") == c.messages }},
	{counting, "end.counts", func(c claim) bool { return c.number("acquired") == len(acquisitions(c.incidents)) }},
})

// faultLists parses the faults that a summary lists.
var faultLists = newSurface("summary", ", ", ruleBook{"summary": {
	{failing, "past.fault past.fault.dropped past.fault.unused", func(c claim) bool { return slices.ContainsFunc(c.at("at"), c.isNamedFault) }},
	{failing, "past.fault.dropped", func(c claim) bool {
		return c.time("lost") >= c.time("at") && slices.ContainsFunc(c.at("lost"), c.isDropped)
	}},
	{failing, "past.fault.unused", func(c claim) bool {
		return !slices.ContainsFunc(c.incidents, func(i incident) bool { return i.at.Milliseconds() > c.time("at").Milliseconds() && c.isDropped(i) })
	}},
}})

// isRepair reports whether Lockstep has announced a fault event as its own, while it played the run out.
func (c claim) isRepair(i incident) bool {
	return i.event > 0 && c.m.events[i.event-1].Text == usermove.Messages.English().T("finish.ends_fault")
}

// isDropped reports whether an incident is the loss of a message that the fault in the argument "fault" would drop.
func (c claim) isDropped(i incident) bool {
	e := &c.m.events[i.event]
	kind := map[verb]string{losesRequest: "drop request ", losesReply: "drop reply "}[i.verb]
	return kind != "" && slices.ContainsFunc([]trace.Node{e.Node, e.Peer}, func(n trace.Node) bool {
		return strings.HasPrefix(c.arg("fault")+" ", kind+c.name(n)+" ")
	})
}

// happenedAt returns a check that each node in an argument has an incident with the verb at the time in another.
func happenedAt(arg, at string, v verb) func(claim) bool {
	return func(c claim) bool { return c.each(arg, did(c.at(at), v)) }
}

// A sessionAge says whether a client has replaced a session.
type sessionAge bool

const (
	currentSession sessionAge = false
	formerSession  sessionAge = true
)

// lostSessionAt is like happenedAt for the expiry of a session. A former one is not that of the client's process, which has
// another or has restarted.
func lostSessionAt(arg, at string, age sessionAge) func(claim) bool {
	return func(c claim) bool {
		return c.eachNode(arg, func(n trace.Node) bool {
			return slices.ContainsFunc(c.at(at), func(i incident) bool {
				if i.verb != losesSession || i.who != c.name(n) {
					return false
				}
				before, after := c.m.after(i.event), c.m.after(i.event+1)
				endsCurrent := before.session(n).State != after.session(n).State
				isReplaced := !endsCurrent && (after.proc(n).Session != 0 || c.m.wasUsed(&c.m.events[i.event]))
				return sessionAge(isReplaced) == age
			})
		})
	}
}

// account returns the last accepted write, or the zero value if there is none.
func (h *history) account() deposit { return h.accountAfter(len(h.events)) }
