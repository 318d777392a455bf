package program

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/trace"
)

// A Frame is a position in a program.
type Frame struct {
	Function string `json:"function"`
	File     string `json:"file"`
	Line     int    `json:"line"`
}

func (f Frame) String() string { return fmt.Sprintf("%s:%d", f.File, f.Line) }

// A stack is part of the answer to "where". Its innermost frame comes first.
type stack struct {
	label  string // "call", "thread" or "raised"
	frames []Frame
}

var frameField = regexp.MustCompile(`^(\S*) (.*):(-?\d+)$`)

// parseStacks parses the answer to "where". It skips the fields that it does not understand.
func parseStacks(text string) (stacks []stack) {
	for field := range strings.SplitSeq(text, "\t") {
		m := frameField.FindStringSubmatch(field)
		if m == nil {
			stacks = append(stacks, stack{label: field})
		} else if len(stacks) > 0 {
			line, _ := strconv.Atoi(m[3]) // out of range only if the program is broken
			last := &stacks[len(stacks)-1]
			last.frames = append(last.frames, Frame{Function: m[1], File: m[2], Line: line})
		}
	}
	return stacks
}

// These patterns match the packages of libraries.
const (
	goClients       = `github\.com/(go-zookeeper|samuel/go-zookeeper)/zk`
	javaClients     = `org\.apache\.(zookeeper|curator|jute)|org\.I0Itec\.zkclient|com\.github\.zkclient`
	harnessPackages = `sim|fakezk|realzk|internal/(program|(realio|service|zookeeper)/\w+)|lock/locktest(/internal/\w+)?`
	jvmLibraries    = `com\.google\.common|java|javax|jdk|sun|kotlin|kotlinx|scala`
)

var (
	libraryFunction = regexp.MustCompile(`^(kazoo|` + goClients + `|` + javaClients + `|` + jvmLibraries + `)\.`)
	goRuntime       = regexp.MustCompile(`^(panic$|(runtime|runtime/debug|sync|time|reflect|context|iter)\.|internal/)`)
	testHarness     = regexp.MustCompile(`^lockstep/(` + harnessPackages + `)\.`)
	pythonRuntime   = regexp.MustCompile(`^<|/lib(64)?/python3\.\d+t?/`)
	libDirectory    = regexp.MustCompile(`^.*/[Ll]ib/`)
	adapterFiles    = []string{"lockstep.py", "lockstep.go", "Lockstep.java"}
)

// inLibrary reports whether a frame belongs to a ZooKeeper library or to the language's standard library. Other installed
// packages may hold the lock, so they count as the user's code.
func (f Frame) inLibrary() bool {
	switch filepath.Ext(f.File) {
	case ".go", ".s":
		root := f.File[:max(0, strings.LastIndex(f.File, "/src/"))]
		_, notGoRoot := os.Stat(root + "/src/runtime/proc.go")
		return notGoRoot == nil || f.inHarness() || goRuntime.MatchString(f.Function) || libraryFunction.MatchString(f.Function)
	}
	return libraryFunction.MatchString(f.Function) || inPythonLibrary(filepath.ToSlash(f.File))
}

// inHarness reports whether a frame belongs to the code that surrounds a lock in a Go test.
func (f Frame) inHarness() bool {
	if strings.HasSuffix(f.File, "_test.go") {
		return false
	}
	// An inlined closure is named after its caller, so only its file identifies it.
	return testHarness.MatchString(f.Function) || strings.HasSuffix(path.Dir(f.File), "/lock/locktest")
}

// inPythonLibrary reports whether a file, named with slashes, belongs to Python's standard library.
func inPythonLibrary(file string) bool {
	if strings.Contains(file, "-packages/") {
		return false
	}
	// On Windows, the library is in a directory named Lib, without a version. A project may have one too.
	if dir := libDirectory.FindString(file); dir != "" {
		if _, err := os.Stat(dir + "os.py"); err == nil {
			return true
		}
	}
	return pythonRuntime.MatchString(file)
}

// userFrames returns the frames of the user's code, ready for display. Those that called the adapter are not part of the lock.
func userFrames(frames []Frame) (user []Frame) {
	dir, _ := os.Getwd() // without it, paths stay absolute
	for _, f := range frames {
		if f.Line <= 0 || f.inLibrary() {
			continue
		}
		if slices.Contains(adapterFiles, filepath.Base(f.File)) {
			break
		}
		if relative, err := filepath.Rel(dir, f.File); err == nil && filepath.IsLocal(relative) {
			f.File = relative
		}
		f.Function = strings.TrimPrefix(f.Function, "__main__.")
		user = append(user, f)
	}
	return user
}

// clientTypes matches the module or type that has the methods of kazoo, of ZooKeeper's Java client, of go-zookeeper or of the
// zk.Client of a Go test.
const clientTypes = `kazoo\.client|org\.apache\.zookeeper\.ZooKeeper|github\.com/.*zookeeper/zk\.\(\*Conn\)|` +
	`lockstep/lock/locktest/internal/wireclient\.\(?\*?guardedClient\)?`

// clientFunction matches a method of a client library, and blockingMethods lists those that wait for each reply.
var (
	clientFunction  = regexp.MustCompile(`^(?:` + clientTypes + `)\.(\w+)$`)
	blockingMethods = map[trace.Op][]string{
		trace.Create:      {"create", "ensure_path", "Create", "CreateContainer", "CreateTTL"},
		trace.Exists:      {"exists", "ensure_path", "Exists", "ExistsW"},
		trace.Get:         {"get", "getData", "Get", "GetW"},
		trace.GetChildren: {"get_children", "getChildren", "Children", "ChildrenW"},
		trace.Set:         {"set", "setData", "Set"},
		trace.Delete:      {"delete", "Delete"},
		trace.Sync:        {"sync", "Sync"},
		trace.Multi:       {"commit", "multi", "Multi"},
	}
)

// sender returns the stack of the thread that waits for the reply to a request, from the library's method outward. It
// returns nil unless exactly one thread waits for such a reply. A thread that has sent an asynchronous request has moved
// on, so its position says nothing about the request.
func sender(stacks []stack, op trace.Op) []Frame {
	var senders [][]Frame
	for _, s := range stacks {
		i := slices.IndexFunc(s.frames, func(f Frame) bool { return slices.Contains(blockingMethods[op], f.clientMethod()) })
		if i >= 0 && s.label != "raised" {
			senders = append(senders, s.frames[i:])
		}
	}
	if len(senders) != 1 {
		return nil
	}
	return senders[0]
}

// clientMethod returns the name of the client library's method that the frame executes, or "".
func (f Frame) clientMethod() string {
	if m := clientFunction.FindStringSubmatch(f.Function); m != nil {
		return m[1]
	}
	return ""
}

// requestFrames returns the user's frames of a sender. They start at the first line that names the library's method, if
// any does, because in retry(zk.delete, path) the innermost line is the helper's, which is the same for every request.
func requestFrames(sender []Frame) []Frame {
	frames := userFrames(sender)
	named := slices.IndexFunc(frames, func(f Frame) bool { return f.mentions(sender[0].clientMethod()) })
	return frames[max(0, named):]
}

// mentions reports whether the frame's source is available and names a method.
func (f Frame) mentions(method string) bool {
	if info, err := os.Stat(f.File); err != nil || !info.Mode().IsRegular() {
		return false
	}
	text, _ := os.ReadFile(f.File) // an unreadable file has no lines
	lines := strings.Split(string(text), "\n")
	return f.Line <= len(lines) && strings.Contains(lines[f.Line-1], "."+method)
}

// libraryLog matches a log line of ZooKeeper's or Curator's that is below the level ERROR, in the usual Java layouts, and a
// library's frame in a printed stack trace.
var libraryLog = regexp.MustCompile(logLevel + logThread + libraryLogger + `|` + libraryFrame)

const (
	logLevel      = `\b(TRACE|DEBUG|INFO|WARN)\b[ \]]*`
	logThread     = `(\[.*?\] *)?`
	libraryLogger = `(org\.apache\.(zookeeper|curator)|o\.a\.(z|zookeeper|c|curator))\.[\w.]+(:\d+)? +[-:] `
	libraryFrame  = `^\s+at (org\.apache\.(zookeeper|curator)|org\.I0Itec|java|jdk|sun)\.`
)
