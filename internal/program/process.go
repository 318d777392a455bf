package program

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"lockstep/internal/realio/supervise"
	"lockstep/internal/text/termtext"
)

const (
	marker  = "@lockstep "
	pingID  = "0"     // the client ID of pings; no client is opened with it
	holdsID = "holds" // replaces the client ID when a program announces that it supports the call "holds"

	// A process floods its output if it prints more than outputAllowance bytes, plus outputPerCall for each call.
	outputAllowance, outputPerCall = 8 << 20, 64 << 10

	maxLineLen = 200 // longer lines of output are truncated for display
	tailLines  = 20
)

// An answer is the program's reply to a call.
type answer struct {
	id     string
	result string // "ok", "timeout", "yes", "no", "unsupported", "error", or "" if the answer is malformed
	text   string
}

// parseLine splits a line of standard output into answers and the program's own output. Threads print concurrently and
// without newlines, so other text can surround an answer.
func parseLine(line string) (answers []answer, output string) {
	parts := strings.Split(line, marker)
	output = parts[0]
	for _, part := range parts[1:] {
		var a answer
		a.id, a.text, _ = strings.Cut(part, " ")
		for _, result := range []string{"ok", "timeout", "yes", "no", "unsupported", "error"} {
			if rest, ok := strings.CutPrefix(a.text, result); ok {
				a.result = result
				a.text = strings.TrimSpace(rest)
				break
			}
		}
		if a.result != "" && a.result != "error" { // only an error has a text, so the rest is from another thread
			output += a.text
			a.text = ""
		}
		answers = append(answers, a)
	}
	return answers, strings.TrimRight(output, " \t\r\n")
}

// displayLine shortens a line of the program's output.
func displayLine(line string) string { return termtext.Abridge(line, maxLineLen) }

// A process runs clients, and takes the calls of the protocol. It is a [child] or a [localProcess].
type process interface {
	call(id, call string)
	// subscribe sets the receivers of a client's answers and of the process's output. Either may be nil.
	subscribe(id string, onAnswer func(answer), onOutput func(string))
	// offersHolds reports whether the program has announced that it supports the call "holds".
	offersHolds() bool
	// where returns the stacks of a client, or nil if they are not reported in time.
	where(ctx context.Context, id string, limit time.Duration) []stack
	lastOutput() []string

	hasExited() bool
	// exitStatus says how a process that has exited has ended.
	exitStatus() string
	// exitError describes a process that has exited.
	exitError() error
	// exitStacks returns the stacks of the exception or panic that has ended the process, if any.
	exitStacks() []stack

	// errorf returns an error that ends with the process's latest output.
	errorf(format string, args ...any) error
	// abort ends the check with an error, unless the process has been stopped.
	abort(format string, args ...any)
	stop()
}

// A child is a running copy of the user's program.
type child struct {
	group  *supervise.Group
	fail   func(error)   // aborts the check
	exited chan struct{} // closed once the process has exited and its output has been read

	locator  locator
	hasHolds atomic.Bool // the program has announced that it supports the call "holds"

	mu       sync.Mutex
	handlers map[string]func(answer) // by client ID
	onOutput func(line string)
	tail     []string // the latest lines of output
	credit   int      // bytes that the process may still print
	stopped  bool
}

func startChild(guard *supervise.Guard, command []string, fail func(error)) (*child, error) {
	p := &child{fail: fail, exited: make(chan struct{}), handlers: map[string]func(answer){}, credit: outputAllowance}
	var readers sync.WaitGroup
	var outputs [2]*os.File
	for i := range outputs {
		r, w, err := os.Pipe()
		if err != nil {
			return nil, err
		}
		defer w.Close()
		outputs[i] = w
		readers.Go(func() { p.read(r, i == 0) })
	}
	var err error
	if p.group, err = guard.StartGroup(command, outputs[0], outputs[1]); err != nil {
		return nil, err
	}
	drained := make(chan struct{})
	go func() { readers.Wait(); close(drained) }()
	go func() {
		p.group.Wait()
		select {
		case <-drained:
		case <-time.After(5 * time.Second): // a daemon has inherited the pipes
		}
		close(p.exited)
	}()
	return p, nil
}

func (p *child) hasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

func (p *child) offersHolds() bool { return p.hasHolds.Load() }

func (p *child) exitStatus() string { return p.group.Wait().String() }

func (p *child) exitStacks() []stack { return p.locator.exitStacks() }

func (p *child) exitError() error {
	return p.errorf("the program exited before the check was complete (%v)", p.exitStatus())
}

func (p *child) lastOutput() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.tail)
}

// read handles one of the process's output streams until it ends.
func (p *child) read(pipe *os.File, hasAnswers bool) {
	defer pipe.Close()
	if hasAnswers {
		defer p.locator.disable()
	}
	in := bufio.NewReader(meteredReader{pipe, p})
	for {
		line, err := in.ReadString('\n')
		var answers []answer
		line = strings.TrimRight(line, "\r\n")
		if hasAnswers {
			answers, line = parseLine(line)
		} else if p.locator.readPanic(line) {
			line = ""
		}
		if line != "" {
			p.addOutput(displayLine(line))
		}
		for _, a := range answers {
			p.dispatch(a)
		}
		if err == errFlood {
			p.abort("the program floods its output (more than %d MB); reduce its logging", outputAllowance>>20)
		}
		if err != nil {
			return
		}
	}
}

var errFlood = errors.New("too much output")

// A meteredReader fails with errFlood once a process has used up its credit.
type meteredReader struct {
	r io.Reader
	p *child
}

func (m meteredReader) Read(b []byte) (int, error) {
	n, err := m.r.Read(b)
	m.p.mu.Lock()
	defer m.p.mu.Unlock()
	m.p.credit -= n
	if m.p.credit < 0 {
		return 0, errFlood
	}
	return n, err
}

func (p *child) addOutput(line string) {
	p.mu.Lock()
	p.tail = append(p.tail[max(0, len(p.tail)+1-tailLines):], line)
	onOutput := p.onOutput
	p.mu.Unlock()
	if onOutput != nil {
		onOutput(line)
	}
}

func (p *child) dispatch(a answer) {
	p.mu.Lock()
	handle := p.handlers[a.id]
	p.mu.Unlock()
	switch {
	case a.id == whereID:
		p.locator.receive(a.text)
	case a.id == holdsID:
		p.hasHolds.Store(true)
	case handle == nil: // the client has been closed
	case a.result == "":
		p.abort("the program answered %q; expected ok, timeout, yes, no, unsupported or error TEXT", displayLine(a.text))
	default:
		handle(a)
	}
}

func (p *child) subscribe(id string, onAnswer func(answer), onOutput func(string)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlers[id] = onAnswer
	p.onOutput = onOutput
	if onAnswer == nil {
		delete(p.handlers, id)
	}
}

func (p *child) call(id, call string) {
	if id != pingID {
		p.mu.Lock()
		p.credit += outputPerCall
		p.mu.Unlock()
	}
	io.WriteString(p.group.Stdin, id+" "+call+"\n") // an exit or a missing answer is reported separately
}

func (p *child) errorf(format string, args ...any) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	text := fmt.Sprintf(format, args...)
	if len(p.tail) == 0 {
		return errors.New(text + "\nIt printed nothing.")
	}
	return errors.New(strings.Join(slices.Concat([]string{text + "\nIts last output:"}, p.tail, p.locator.exitListing()), "\n  "))
}

func (p *child) abort(format string, args ...any) {
	p.mu.Lock()
	stopped := p.stopped
	p.mu.Unlock()
	if !stopped {
		p.fail(p.errorf(format, args...))
	}
}

func (p *child) stop() {
	p.mu.Lock()
	p.stopped = true
	p.mu.Unlock()
	p.group.Kill()
}
