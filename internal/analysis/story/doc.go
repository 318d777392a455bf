// Package story describes a trace in prose.
//
// [Of] returns a [Narrator] for a trace. [Narrator.Line] produces the transcript, with at most one line per event.
// [Narrator.Step] explains a range of events: what happened, what caused it and what follows from it.
//
// Explanations are made in three stages. Package fact finds a step's facts and selects among them by kind. This package
// then words each fact with the message that its kind names. [Reasons.Text] fits the sentences to the available room.
//
// The text is in story.txt and narration.txt under internal/i18n/messages. Redis keys and database rows share the same
// logic, and a message has a separate database variant where the terms differ. [ShortName], [Operation] and [Duration]
// format znodes, operations and durations consistently for all views, and [ShortText] and [ShortError] fit a recipe's own text
// into a sentence.
package story
