// Package i18n holds the text that Lockstep displays.
//
// Messages are embedded from messages/LANGUAGE/AREA.txt. A file looks like this:
//
//	# A comment.
//	acquired = {who} holds the lock.
//	waiting = {n} clients are waiting.
//	waiting[one] = One client is waiting.
//	expired = The key expires.
//	expired@database = The row's lease expires.
//	long = An indented line continues the message,
//	    and is joined to it with a space.
//	exact = "A Go string literal keeps outer spaces and\nline breaks. "
//
// The suffix [one] marks the singular form, and @SERVICE a variant that replaces the whole message
// for that service. They combine as key[one]@SERVICE. A placeholder is a lower-case name in braces;
// any other brace is ordinary text.
//
// A message never spells the name of a key. It has a reference such as {key.player.edit}; see package internal/text/keys.
//
// A package declares its area once and formats messages at display time:
//
//	var msg = i18n.Area("player")
//
//	msg.T("acquired", "who", name)
//	msg.N("waiting", len(waiters))
//	msg.For("database").T("expired")
//
// Write whole sentences, and never base a decision on the text of a message.
//
// Text that is stored, in a scenario, trace, link or JSON result, is always English. [Text] translates
// it when it is displayed. docs/translating.md describes the folders of other languages.
//
// This package's tests check every call with a literal key against the files. To cover computed
// keys too, a missing message or placeholder value panics in Lockstep's own tests; see [Strict].
// Otherwise, the key or placeholder is displayed instead.
//
// # Where each text comes from
//
// These lists give what decides each text on the screen and, in parentheses, where its words are. To find a single
// message, search messages/en for its words, and then the source for its key.
//
// Steps and pictures:
//
//   - A step's narration: internal/analysis/fact (narration.txt)
//   - The transcript, and the log under the key w: internal/analysis/story (story.txt)
//   - A lesson's own sentences, questions and closing card: the lesson's script (scenarios/lessons)
//   - What replaces a lesson's sentence whose premise is false: internal/analysis/story (situation.txt)
//   - The picture's headline and labels: internal/presentation/scene, from internal/analysis/status (scene.txt, stored.txt,
//     tree.txt, payload.txt, clock.txt)
//   - The picture's legend: internal/presentation/scene/svg, tui/internal/topology (svg.txt, topology.txt)
//   - Lifelines: internal/presentation/lifeline (lifeline.txt)
//   - Side panes, and the labels of messages: internal/presentation/pane (pane.txt)
//   - The what-if menu: scenarios/internal/choices, internal/record/usermove (faults.txt, acts.txt)
//   - A move's preview: scenarios/internal/preview (branch.txt)
//
// Results of a run:
//
//   - A run's summary: internal/analysis/recap, internal/presentation/walkthrough (summary.txt, findings.txt)
//   - The ending of a run that was played out: internal/analysis/findings, worded by internal/analysis/recap (finish.txt,
//     overhold.txt)
//   - The result and counts that "lockstep run" prints: cmd/lockstep (run.txt)
//   - The step shown above the summary: internal/presentation/keystep (keystep.txt)
//   - The bar for each release: internal/presentation/releasecost (releasecost.txt)
//   - The order in which clients got the lock: internal/presentation/walkthrough (serviceorder.txt)
//   - Why a timeout differs or a question is omitted: internal/presentation/caveat (caveat.txt, otherlock.txt)
//   - The warning about a large run: internal/presentation/caveat (largerun.txt)
//   - Comparisons: cmd/lockstep/internal/costs, tui/internal/compare, internal/course/matrix (costs.txt, comparison.txt,
//     matrix.txt)
//   - The overview of three services: internal/presentation/scene/overview (overview.txt)
//
// Checks:
//
//   - A check's verdict: internal/check (check.txt, environment.txt, survey.txt)
//   - An answer's grade: internal/check (grade.txt)
//   - The cause of a failure, and its fix: internal/analysis/cause (cause.txt)
//   - The board's log and values: internal/course/board (board.txt, values.txt)
//   - Why a right answer survives a fault: internal/course/survival (replay.txt)
//   - The limits of a bundled lock: internal/course/locklimits (limits.txt)
//   - Errors, warnings and notes about a recipe: internal/recipe (recipe.txt)
//   - A finding about a program: internal/program (program.txt)
//
// The course:
//
//   - Introductions and definitions: internal/course (course.txt, glossary.txt)
//   - A task's steps, hints and advice: the task's file (internal/course/catalog/tasks)
//   - The shell, and its part in a task: scenarios (shell.txt, task.txt)
//   - Challenges: internal/check (challenge.txt)
//   - The editor's help: internal/course/exercise (exercise.txt)
//   - The finale's table: internal/analysis/partjudge (parts.txt)
//   - The verdicts of "lockstep claims": internal/course/claims (claims.txt)
//   - The search: internal/i18n/search, scenarios (answers.txt, synonyms.txt)
//
// Real servers and clients:
//
//   - The verdict on a repeated run: internal/analysis/realverdict (verdict.txt)
//   - Starting servers, and their errors: internal/backend (backend.txt, liveredis.txt)
//   - "lockstep serve" and related commands: internal/zookeeper/zkserver, cmd/lockstep (server.txt, serving.txt)
//   - The report of "lockstep locks": internal/zookeeper/stuck (locks.txt)
//
// Labels of the front ends:
//
//   - What each key does: internal/presentation/keytext (keys.txt)
//   - The terminal's player: tui/internal/player, internal/presentation/quiz (player.txt, counterpart.txt, quiz.txt)
//   - Its other screens: tui and the packages below it (tui.txt, boardview.txt, browser.txt, confirmation.txt, finale.txt,
//     game.txt, prompt.txt)
//   - Web pages: internal/page (page.txt, boardpage.txt, confirmpage.txt, shellpage.txt)
//   - The prompts of "lockstep run --step": cmd/lockstep/internal/linemode (step.txt)
//   - Lists, stored data and the errors of libraries: this package (common.txt, display.txt, diagnostic.txt)
//
// # Writing translatable code
//
//   - To display a message, call msg.T at display time, and never in a package-level variable.
//   - To store a message in an event or result, call msg.English().T, and list its key in stored_text.go.
//   - Write an error in English in the Go source, as a whole clause, and quote the user's text in it. To display it,
//     call [ErrorText]. To display the stored reason of a failure, call [Reason], and list a new one in reason.go.
//   - To join sentences or list items, call [JoinSentences], [JoinClauses] or [JoinItems].
//   - To estimate reading time, call [WordCount].
//   - To pad or wrap text, use package internal/text/cells.
//
// The display language is global to the process, so a test that calls [Use] must not be parallel.
package i18n
