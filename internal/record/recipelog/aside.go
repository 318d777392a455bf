// Package recipelog describes what a recipe does between the events of a trace: the calls that it makes, and the timers
// that wake it. Links count events and trace files store them, so these facts are kept beside the events, and are
// neither saved nor compared.
package recipelog

import "time"

// An Aside is one thing that a client's recipe did.
type Aside struct {
	Kind       Kind
	InTask     bool  // a background task did it
	Halts      bool  // the error of a Return is a runtime error, which stops the run
	Test       Test  // of a Ran
	Node       int32 // the client's node in the trace
	IsLoop     bool  // a Ran is the header of a loop that can end by itself
	Line       int32 // innermost line of the recipe's main file on the call stack, or 0
	OuterLine  int32 // outermost such line
	CallerLine int32 // if Line is in a helper that was given the built-in to call, the line that gave it; otherwise 0
	Before     int   // index of the next event
	Duration   time.Duration
	Function   string
	Text       string
	Remark     string // explains the value of a Ran or a Stored, or is ""
}

// Kind says what an [Aside] records.
type Kind uint8

// These are the kinds of asides.
const (
	Call           Kind = iota // the entry point Function starts; Text is my.mode
	Return                     // Function ends; Text is its error, unless it succeeded or timed out
	Request                    // a built-in is about to send requests
	Wait                       // a wait without a timeout starts
	TimedWait                  // a wait of at most Duration starts
	Pause                      // a pause of Duration starts
	WaitTimeout                // a TimedWait reaches its timeout
	PauseEnd                   // a Pause ends
	AcquireTimeout             // the timeout of an acquire ends a wait
	DeadlinePassed             // the recipe finds that a deadline of Duration has passed
	RequestTimeout             // the client library stops waiting for a reply

	// Only a recipe from recipe.Recipe.WithValues records the following kinds.

	Ran          // Line runs; Text is its value in the display language, or "" if it has none yet
	Fields       // the fields of "my" have changed; Text has a line NAME=VALUE for each, in the display language
	Stored       // Line sets the field Function of "my"; Text is the value if that is a string, and Remark shows any value
	SortedByName // Line sorts strings as text; Text has them in the resulting order, one on each line
	SortedByKey  // like SortedByName, for any other order; Remark is the prefix if by_number has sorted them
)

// IsValue reports whether only a recipe that reports its values records the aside.
func (a Aside) IsValue() bool { return a.Kind >= Ran }

// IsTaskFailure reports whether the aside records the error that has ended a background task.
func (a Aside) IsTaskFailure() bool {
	return a.Kind == Return && a.Function == "background" && a.Text != ""
}

// A Test says whether a line decides something.
type Test uint8

// These are the kinds of tests.
const (
	NoTest     Test = iota
	Condition       // it tests whether a value is true
	Comparison      // it compares values
	Ranking         // it compares values by their order
)

// EntryPoints lists the functions of a recipe that Lockstep calls by name. A lock needs the first two.
var EntryPoints = []string{"acquire", "release", "give_up", "start", "holds", "share"}
