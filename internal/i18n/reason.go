package i18n

import (
	"regexp"
	"strings"
	"sync"
)

// Reason translates the stored reason why a client acquired the lock, failed or gave up.
//
// A recipe can give any text as a reason, and a trace does not say who wrote it. So only the reasons of the bundled recipes,
// those in ownReasons, and errors with a position are translated. Any other text is returned as it is.
func Reason(english string) string {
	if Language() == SourceLanguage {
		return english
	}
	if text, p := phrasebookOf(Language()).translate(english); p != nil && p.file == recipeTextFile {
		return text
	}
	if ownReasonPattern().MatchString(english) || startsWithPosition(english) {
		return Diagnostic(Text(english))
	}
	return english
}

// recipeTextFile translates the comments and reasons of the bundled recipes.
const recipeTextFile = "lessons/recipes.txt"

// startsWithPosition reports whether a text starts like a recipe's runtime error, and not with a time such as 12:30:45.
func startsWithPosition(text string) bool {
	position := positionPrefix.FindStringSubmatch(text)
	return position != nil && !finalHour.MatchString(position[1])
}

var finalHour = regexp.MustCompile(`(^|[ T])\d\d?$`)

// ownReasons lists the reasons that Lockstep gives. An asterisk stands for any text.
//
//i18n:ignore each is translated where it is made
var ownReasons = []string{
	// From a job.
	"its session was closed",
	"its session expired",
	"its session expired while it held the lock",
	"its connection was lost before the reply arrived",
	"it is disconnected and may have lost the lock",
	"it may have lost the lock, so it does not write",
	"its lease may have expired",
	"the account has seen a newer token",
	"the account rejects a negative token",
	"unknown error",

	// From the interpreter and its built-ins.
	"acquire returned",
	"acquire returned False",
	"gave up waiting",
	"session lost while waiting",
	"its znode was deleted",
	"lock is not held",
	"by_number left out its znode, whose name lacks the prefix or a sequence number of ten digits",
	"index cannot find *, because the list has only the children of *",
	"index cannot find * in the list of names; *",

	// From the check of a program.
	"acquire timed out",

	// From a client library.
	"redis: connection lost",
	"redis: connection lost (*)",
	"redis: request timed out",
	"redis: request timed out (*)",
	"redis: no sentinel reported a reachable master",
	"WatchError: the transaction was aborted",
	"database: connection lost",
	"database: request timed out",
	`*; to handle it, write catch("*", sql, …)`,
	"this page does not include the SQL engine; open a database lesson such as table.html",
}

var ownReasonPattern = sync.OnceValue(func() *regexp.Regexp {
	var alternatives []string
	for _, reason := range ownReasons {
		alternatives = append(alternatives, strings.ReplaceAll(regexp.QuoteMeta(reason), `\*`, ".*"))
	}
	return regexp.MustCompile("^(?:" + strings.Join(alternatives, "|") + ")$")
})
