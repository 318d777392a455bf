// Package zkcli interprets the commands of zkCli, ZooKeeper 3.8's command-line client, and prints what zkCli prints.
// It works with any [zk.Client]. Where zkCli is surprising, it behaves the same and adds a hint.
package zkcli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
	"lockstep/internal/zookeeper/wire"
	"lockstep/lock"
	"lockstep/zk"
)

var msg = i18n.Area("shell")

// Output receives what a [Terminal] prints.
type Output interface {
	// Print receives text that zkCli prints, without the final newline.
	Print(text string)
	// Hint receives advice. The function returns it in the current display language.
	Hint(text func() string)
}

// Optional methods of a [zk.Client].
type (
	requester interface {
		Do(zk.Request) (zk.Reply, error)
	}
	reconnecter interface{ Reconnect() }
)

// A refusal is the error of a client that has chosen not to send a request. zkCli has no such error.
type refusal interface {
	error
	Refused()
}

// A Terminal holds the state of one zkCli process. It is not safe for concurrent use.
type Terminal struct {
	// NeedsSession is set if a command needs a new session that the client cannot open itself. The caller must then
	// provide a new client and clear the field.
	NeedsSession bool
	// Exited is set by the quit command.
	Exited bool
	// Rejected reports whether the last command was unknown or invalid, or the client had no connection for it.
	Rejected bool

	out    Output
	env    lock.Env
	client zk.Client

	history           []historyEntry
	muted             bool // set by "printwatches off"
	hasConnected      bool // whether the first connection event, which is not printed, has occurred
	authFailed        bool
	watches           map[watch]bool
	persistentWatches wire.PersistentWatches
	lostWatches       []string        // paths on which the current command has cost a persistent watch
	watchMode         zk.AddWatchMode // zkCli reuses the last mode of addWatch as its default

	hasComment       bool // see [HasComment]; it describes the current line
	needsCommentHint bool
}

// A historyEntry is a command that the terminal has run.
type historyEntry struct {
	line   string
	digest string // see [Conceal]
}

// New returns a terminal that prints to out.
func New(out Output) *Terminal {
	return &Terminal{
		out:               out,
		watches:           map[watch]bool{},
		persistentWatches: wire.PersistentWatches{},
		watchMode:         zk.WatchPersistentRecursive,
	}
}

// Run executes one command line. It must be called from a task of the process that env and client belong to.
func (t *Terminal) Run(env lock.Env, client zk.Client, line string) {
	t.RunConcealed(env, client, line, "")
}

// RunConcealed is like [Terminal.Run], for the results of [Conceal]. If there is a digest, the client must be a simulated one.
func (t *Terminal) RunConcealed(env lock.Env, client zk.Client, line, digest string) {
	t.env, t.client = env, client
	t.Rejected = false
	t.history = append(t.history, historyEntry{line, digest})
	t.hasComment = HasComment(line)
	t.needsCommentHint = hasCommentSign(line)
	t.execute(Split(line))
	if t.needsCommentHint {
		t.hint("hint.comment")
	}
	t.hintAtLostWatches()
	if isRedacted(line) {
		t.hint("hint.redacted")
	}
	if strings.ContainsAny(line, "“”‘’") {
		t.hint("hint.curly_quotes")
	}
	if strings.ContainsAny(line, "\u00a0\u3000") || strings.Contains(line, " –") || strings.Contains(line, " —") {
		t.hint("hint.lookalike")
	}
	for _, r := range line {
		if unicode.Is(unicode.Cf, r) {
			t.hint("hint.invisible", "code", fmt.Sprintf("%U", r))
			break
		}
	}
}

// do sends a request that [zk.Client] has no method for.
func (t *Terminal) do(r zk.Request) (zk.Reply, error) {
	if c, ok := t.client.(requester); ok {
		return c.Do(r)
	}
	return nil, zk.ErrUnimplemented
}

func (t *Terminal) print(format string, args ...any) { t.out.Print(fmt.Sprintf(format, args...)) }

func (t *Terminal) hint(key string, args ...any) {
	t.out.Hint(func() string { return msg.T(key, args...) })
}

// hintAtArguments gives advice on a command's arguments, unless a comment is their likely cause.
func (t *Terminal) hintAtArguments(key string, args ...any) {
	if t.hasComment {
		t.needsCommentHint = true
		return
	}
	t.hint(key, args...)
}

// execute runs a command and prints its error, if any.
func (t *Terminal) execute(words []string) {
	if len(words) == 0 {
		t.printUsage()
		t.print("No command entered")
		return
	}
	c := find(words[0])
	if c == nil {
		t.reportUnknown(words[0])
		return
	}
	var err error
	if c.local != nil {
		err = c.local(t, words[1:])
	}
	switch {
	case err != nil || t.Exited:
	case !t.alive(): // zkCli checks this even after a command that needs no session
		t.Rejected = true
		t.print("Not connected")
		t.hint("hint.not_connected")
	case c.run != nil:
		err = t.parseAndRun(c, words[1:])
	}
	if err != nil {
		t.report(c, err)
	}
}

// alive reports whether the session is open, as far as the client knows.
func (t *Terminal) alive() bool {
	state := t.client.State()
	return t.NeedsSession || !t.authFailed && state != zk.StateExpired && state != zk.StateClosed
}

func (t *Terminal) parseAndRun(c *command, words []string) error {
	if c.ignoresArguments {
		words = nil
	}
	a, err := c.options.parse(words)
	if err != nil {
		return err
	}
	if a.has('?') {
		t.print("usage: ls [options] path\n -?   help\n -R   recurse\n -s   stat\n -w   watch")
	}
	if len(a.operands) < c.operands {
		return errUsage
	}
	if c.watchForm != "" && len(a.operands) > 1 {
		t.print("'%s path [watch]' has been deprecated. Please use '%s %s' instead.", c.name, c.name, c.watchForm)
		t.hintAtArguments("hint.old_watch")
		words = slices.Clone(words)
		words[1] = "-w" // zkCli overwrites this word even if it is the path
		if a, err = c.options.parse(words); err != nil {
			return err
		}
	}
	return c.run(t, a)
}

func (t *Terminal) printUsage() {
	t.print("ZooKeeper -server host:port -client-configuration properties-file cmd args")
	for _, c := range commands {
		t.print("\t%s %s", c.name, c.usage)
	}
}

// ShellWords lists the commands that the shell adds to those of zkCli, apart from faults.
var ShellWords = []string{"sleep", "undo", "reset", "save", "link", "help"}

// replacements maps commands of older releases and of other shells, and likely guesses, to their equivalents.
var replacements = map[string]string{
	"rmr": "deleteall", "ls2": "ls -s", "rm": "delete", "mkdir": "create", "cat": "get", "exit": "quit",
	"watch": "get -w", "exists": "stat", "read": "get", "write": "set", "release": "delete", "kill": "crash", "wait": "sleep",
}

// Usage returns the syntax of a command, or "" if zkCli has no such command.
func Usage(name string) string {
	if c := find(name); c != nil {
		return strings.TrimSpace(c.name + " " + c.usage)
	}
	return ""
}

// Suggest returns the command that an unknown word probably stands for, or "". It also considers the given commands.
func Suggest(word string, others []string) string {
	names := slices.Concat(Names(), ShellWords, others)
	if i := slices.IndexFunc(names, func(n string) bool { return strings.EqualFold(n, word) }); i >= 0 {
		return names[i]
	}
	return cmp.Or(replacements[word], mistake.Nearest(word, names))
}

func (t *Terminal) reportUnknown(name string) {
	t.Rejected = true
	t.printUsage()
	t.print("Command not found: Command not found %s", name)
	nearest := Suggest(name, nil)
	switch {
	case name == "help":
		t.hint("hint.help")
	case replacements[name] != "":
		t.hint("hint.replaced", "old", name, "new", replacements[name])
	case nearest != "":
		t.hint("hint.nearest", "command", nearest)
	}
}

func (t *Terminal) showHistory([]string) error {
	for i := max(0, len(t.history)-11); i < len(t.history); i++ {
		t.print("%d - %s", i, t.history[i].line)
	}
	return nil
}

func (t *Terminal) redo(words []string) error {
	if len(words) == 0 {
		return nil
	}
	i, err := strconv.ParseInt(words[0], 0, 32)
	last := len(t.history) - 1
	switch {
	case err != nil:
		return numberError(words[0])
	case i < 0 || int(i) >= last:
		return cliError("Command index out of range")
	}
	words = Split(t.history[i].line)
	if len(words) > 0 && words[0] == "redo" {
		return cliError("No redoing redos")
	}
	t.history[last] = t.history[i]
	t.execute(words)
	return nil
}

func (t *Terminal) printWatches(words []string) error {
	switch {
	case len(words) > 0:
		t.muted = words[0] != "on"
	case t.muted:
		t.print("printwatches is off")
	default:
		t.print("printwatches is on")
	}
	return nil
}

// errUsage makes the terminal print the command's syntax.
var errUsage = errors.New("invalid operands")

// A keeperError is an error code with the path that caused it, which is empty if there is none.
type keeperError struct {
	code zk.Error
	path string
}

// withPath adds a path to an error code from the client.
func withPath(err error, path string) error {
	if code, ok := errors.AsType[zk.Error](err); ok {
		return keeperError{code, path}
	}
	return err
}

// Error returns the message of Java's KeeperException.
func (e keeperError) Error() string {
	text := "KeeperErrorCode = " + e.code.Error()
	switch e.code {
	case zk.ErrNoWatcher:
		text = "KeeperErrorCode = No such watcher"
	case zk.ErrSessionExpired, zk.ErrSessionClosing:
		text = "KeeperErrorCode = Session expired"
	}
	if e.path != "" {
		text += " for " + e.path
	}
	return text
}

// errorPrefixes holds the text that zkCli prints before the path, for the errors that it rewords.
var errorPrefixes = map[zk.Error]string{
	zk.ErrNoNode:                 "Node does not exist: ",
	zk.ErrNoChildrenForEphemeral: "Ephemerals cannot have children: ",
	zk.ErrNodeExists:             "Node already exists: ",
	zk.ErrNotEmpty:               "Node not empty: ",
	zk.ErrInvalidACL:             "Acl is not valid : ",
	zk.ErrNoAuth:                 "Insufficient permission : ",
	zk.ErrBadArguments:           "Arguments are not valid : ",
	zk.ErrBadVersion:             "version No is not valid : ",
}

// report prints a command's error, and a hint if one helps.
func (t *Terminal) report(c *command, err error) {
	t.Rejected = true
	switch e := err.(type) {
	case keeperError:
		t.Rejected = e.code == zk.ErrConnectionLoss
		t.reportCode(c, e)
	case refusal:
		t.out.Hint(func() string { return msg.T("hint.refused", "reason", i18n.ErrorText(e)) })
	case numberError:
		t.print("%v", e)
		t.hint("hint.number")
	case unknownOptionError:
		t.print("%v", e)
		if _, err := (c.options + c.newerOptions).parseGroup(string(e), arguments{options: map[byte]string{}}); err == nil {
			t.hintAtArguments("hint.newer_option", "option", string(e), "usage", c.name+" "+c.usage)
		} else {
			t.hintAtArguments("hint.option", "command", c.name, "option", string(e), "usage", c.name+" "+c.usage)
		}
	default:
		switch err {
		case errUsage:
			t.print("%s %s", c.name, c.usage)
		case errRelativePath:
			t.print("%v", err)
			t.hint("hint.relative")
		case errTrailingSlash:
			t.print("%v", err)
			t.hint("hint.trailing_slash")
		default:
			t.print("%v", err)
		}
	}
}

func (t *Terminal) reportCode(c *command, e keeperError) {
	switch prefix, reworded := errorPrefixes[e.code]; {
	case !reworded:
		t.print("%v", e)
	case e.path == "":
		t.print("%snull", prefix)
	default:
		t.print("%s%s", prefix, e.path)
	}
	switch {
	case e.code == zk.ErrNoNode && c.name == "create":
		t.hint("hint.parent", "parent", zk.Parent(e.path))
	case e.code == zk.ErrUnimplemented && c.name == "create":
		t.hint("hint.ttl")
	case e.code == zk.ErrInvalidACL && e.path == "" && c.name == "create":
		t.hintAtArguments("hint.third_operand")
	case e.code == zk.ErrInvalidACL:
		t.hint("hint.acl")
	case e.code == zk.ErrNotEmpty:
		t.hint("hint.not_empty", "path", e.path)
	case e.code == zk.ErrBadVersion:
		t.hint("hint.bad_version", "path", e.path)
	case e.code == zk.ErrConnectionLoss:
		t.hint("hint.connection_loss")
	}
}
