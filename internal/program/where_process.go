package program

import (
	"context"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
)

// whereID takes the place of a client's ID in the messages of the optional call "where". A program's first such message
// announces the call. The others are answers, except that a program may send one unasked just before it exits.
const whereID = "where"

// A locator collects the stacks that a process reports. Its zero value is ready for use.
type locator struct {
	mu        sync.Mutex
	announced bool
	disabled  bool         // the process cannot answer, or its next answer could belong to an earlier call
	waiting   chan []stack // receives the answer to the call in progress, or is nil
	exit      []stack      // the exception or panic that ends the process

	// State of readPanic, which belongs to the reader of standard error.
	goroutines int // goroutines that a panic has listed so far, or 0
	panicked   bool
	function   string
}

func (p *child) where(ctx context.Context, id string, limit time.Duration) []stack {
	l := &p.locator
	answer := make(chan []stack, 1)
	l.mu.Lock()
	available := l.announced && !l.disabled
	if available {
		l.waiting = answer
	}
	l.mu.Unlock()
	if !available {
		return nil
	}
	p.call(id, "where")
	select {
	case stacks := <-answer:
		return stacks
	case <-ctx.Done():
	case <-time.After(limit):
	}
	l.disable()
	return nil
}

func (l *locator) receive(text string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case !l.announced:
		l.announced = true
	case l.waiting != nil:
		l.waiting <- parseStacks(text)
		l.waiting = nil
	case !l.disabled:
		l.exit = parseStacks(text)
	}
}

// disable ends the call in progress and prevents further ones.
func (l *locator) disable() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.disabled = true
	if l.waiting != nil {
		close(l.waiting)
		l.waiting = nil
	}
}

// exitStacks returns the stacks of the exception or panic that has ended the process, if any.
func (l *locator) exitStacks() []stack {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.disabled {
		return nil
	}
	return l.exit
}

var (
	goroutineLine = regexp.MustCompile(`^goroutine \d+ .*\]:$`)
	functionLine  = regexp.MustCompile(`^(\S+)\(.*\)$|^created by `)
	positionLine  = regexp.MustCompile(`^\t(.+):(\d+)( \+0x.*)?$`)
)

// readPanic reports whether a line of standard error is part of the traceback of a Go panic, and keeps the stack of the
// goroutine that panicked. No adapter could report it, because any goroutine can end the process.
func (l *locator) readPanic(line string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ") {
		l.panicked = true
		l.goroutines = 0
		l.exit = []stack{{label: "raised"}}
		return false
	}
	if l.panicked && goroutineLine.MatchString(line) {
		l.goroutines++
		return true
	}
	if l.goroutines == 0 {
		return false
	}
	if m := functionLine.FindStringSubmatch(line); m != nil {
		l.function = m[1]
		return true
	}
	m := positionLine.FindStringSubmatch(line)
	if m != nil && l.goroutines == 1 && l.function != "" {
		n, _ := strconv.Atoi(m[2])
		l.exit[0].frames = append(l.exit[0].frames, Frame{Function: l.function, File: m[1], Line: n})
	}
	return m != nil
}
