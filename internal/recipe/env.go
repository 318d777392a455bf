package recipe

// printer is an optional interface of an [lock.Env] that records the output of "print". The model checker's search discards
// that output.
type printer interface{ Print(text string) }

// lineTracer is an optional interface of an [lock.Env]. Finding the current line is costly, so a Lock skips the call of
// Stand before a request or wait if NeedsLine returns false.
type lineTracer interface {
	NeedsLine() bool
	SetTaskOrigin(file string, line int) // is called before Go
}
