package tui

import (
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
	"lockstep/tui/internal/confirm"
)

// Options configures an [App].
type Options struct {
	Look       *look.Look // nil for plain text
	KeepsSigns bool       // the user has chosen the signs of Look, so the terminal's answers do not change them
	NoQuiz     bool       // show neither the quiz's questions nor its answers
	Seed       uint64
	Progress   string     // path of the progress file, or ""
	Editor     string     // external editor command, or ""
	Locks      string     // directory for edited copies of locks, or ""
	Base       string     // base URL of the lesson site, or ""
	Real       RealRunner // starts runs on real servers; nil if unavailable
	Chapter    int        // number of the chapter at which [Browse] opens the course, or 0 for its map

	// RealAccepts reports whether Real can run a plan. If it is nil, Real is tried for every plan.
	RealAccepts func(*scenarios.Plan) bool

	// Confirmer repeats a simulated run on a real ZooKeeper; nil if unavailable. [App.Run] closes it.
	Confirmer confirm.Servers
}
