package board

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/i18n"
)

// Explain states the cause of the failure, marks its line, and makes its client the suspect. It replaces a headline that
// would distract from the cause. znodes is as for [Run.Blame].
func (r *Run) Explain(d *cause.Diagnosis, znodes []string) {
	r.Diagnosis = d
	r.Cause = d.Sentences()
	if d.Kind == cause.UnknownName { // its error is about a value such as None, which says nothing of the lost reply
		r.Headline = logText.T("headline.unknown-name", "who", d.Client)
		r.HeadlineIsError = false
	}
	r.Blame([]string{d.Client}, append(znodes, d.Znode))
}

// AddFix appends the fix and the lesson to the cause, if it has them.
func (r *Run) AddFix() {
	if r.Diagnosis != nil {
		r.Cause = i18n.JoinSentences(r.Cause, r.Diagnosis.Advice())
	}
}

// Blame chooses the suspect among the clients of the verdict, which are in the order in which it names them. That is one
// that a fault affected, or else the last. The suspect's last move is then selected initially. znodes holds the paths
// that the verdict names.
func (r *Run) Blame(clients, znodes []string) {
	r.znodes = znodes
	if len(clients) == 0 || len(r.Log) == 0 {
		return
	}
	r.Suspect = clients[len(clients)-1]
	past := r.Log[:r.Breaking+1]
	for _, e := range past {
		for _, client := range e.affected {
			if slices.Contains(clients, client) {
				r.Suspect = client
			}
		}
	}
	for i, e := range past {
		if e.isBy(r.Suspect) && !e.isRoutine() {
			r.Opening = i
		}
	}
}

// isBy reports whether a client makes the move, or runs its line.
func (e *Entry) isBy(client string) bool {
	return client != "" && (e.Client == client || e.runner == client)
}

// isRoutine reports whether the move changes nothing on which a lock depends.
func (e *Entry) isRoutine() bool {
	return !slices.ContainsFunc(e.sentences, func(s sentence) bool { return !s.isRoutine })
}
