package board

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/service/account"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

var messages = i18n.Area("challenge")

// A Board holds texts in the display language.
type Board struct {
	Code   []Line   `json:"listing"`
	Log    []string `json:"log"` // one entry for each move
	Znodes string   `json:"-"`   // the lock's znodes and the account's balance, for plain text
}

// New describes the end of a challenge's run. It reveals the line at fault only if the run has won.
func New(c *catalog.Challenge, t *trace.Trace, won bool) (*Board, error) {
	plan, err := ChallengePlan(c)
	if err != nil {
		return nil, err
	}
	return &Board{Code: Listing(plan, t, won), Log: Log(t), Znodes: describeState(plan, t)}, nil
}

// describeState describes the znodes and the account, as far as the plan uses them.
func describeState(p *scenarios.Plan, t *trace.Trace) string {
	var parts []string
	if p.UsesLock() {
		parts = append(parts, describeZnodes(t))
	}
	if p.UsesAccount() {
		account := account.AccountAt(t, t.Len())
		parts = append(parts, messages.T("account", "balance", account.Holds))
	}
	return strings.Join(parts, "   ")
}

// describeZnodes lists the children of the lock's directory in the order of their creation.
func describeZnodes(t *trace.Trace) string {
	znodes := t.Head().Znodes
	var keys []trace.ZnodeKey
	for key := range znodes {
		if key.Path != "/" && zk.Parent(key.Path) != "/" {
			keys = append(keys, key)
		}
	}
	if keys == nil {
		return messages.T("znodes.none")
	}
	slices.SortFunc(keys, func(a, b trace.ZnodeKey) int { return cmp.Compare(znodes[a].Czxid, znodes[b].Czxid) })
	var names []string
	for _, key := range keys {
		names = append(names, messages.T("znodes.entry", "znode", story.ShortName(key.Path), "who", t.Name(znodes[key].Creator)))
	}
	return messages.T("znodes", "list", i18n.JoinItems(names...))
}
