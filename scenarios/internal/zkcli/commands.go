package zkcli

import (
	"slices"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A command describes one of zkCli's commands.
type command struct {
	name, usage      string
	options          optionSet
	newerOptions     optionSet // options that zkCli 3.9 adds
	operands         int       // minimum number of operands
	watchForm        string    // if set, any second operand sets a watch, and zkCli recommends this syntax instead
	ignoresArguments bool

	local func(*Terminal, []string) error // runs even if the session has ended
	run   func(*Terminal, arguments) error
}

// commands is in the order of zkCli's usage message. It is set by init, because redo refers to it.
var commands []command

func init() {
	commands = []command{
		{name: "addWatch", options: "m:", operands: 1, run: (*Terminal).addWatch,
			usage: "[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is PERSISTENT_RECURSIVE"},
		{name: "addauth", usage: "scheme auth", operands: 1, run: (*Terminal).addAuth},
		{name: "close", ignoresArguments: true, run: (*Terminal).close},
		{name: "config", usage: "[-c] [-w] [-s]", options: "cws", run: (*Terminal).config},
		{name: "connect", usage: "host:port", local: (*Terminal).connect},
		{name: "create", usage: "[-s] [-e] [-c] [-t ttl] path [data] [acl]", options: "sect:", operands: 1, run: (*Terminal).create},
		{name: "delete", usage: "[-v version] path", options: "v:", operands: 1, run: (*Terminal).delete},
		{name: "deleteall", usage: "path [-b batch size]", options: "b:", operands: 1, run: (*Terminal).deleteAll},
		{name: "delquota", usage: "[-n|-b|-N|-B] path", ignoresArguments: true, run: (*Terminal).omitted},
		{name: "get", usage: "[-s] [-w] path", options: "sw", newerOptions: "bx", operands: 1, watchForm: "[-s] [-w] path", run: (*Terminal).get},
		{name: "getAcl", usage: "[-s] path", options: "s", operands: 1, run: (*Terminal).getACL},
		{name: "getAllChildrenNumber", usage: "path", operands: 1, run: (*Terminal).countDescendants},
		{name: "getEphemerals", usage: "path", run: (*Terminal).listEphemerals},
		{name: "history", local: (*Terminal).showHistory},
		{name: "listquota", usage: "path", ignoresArguments: true, run: (*Terminal).omitted},
		{name: "ls", usage: "[-s] [-w] [-R] path", options: "swR?", operands: 1, watchForm: "[-w] path", run: (*Terminal).list},
		{name: "printwatches", usage: "on|off", local: (*Terminal).printWatches},
		{name: "quit", local: (*Terminal).quit},
		{name: "reconfig", ignoresArguments: true, run: (*Terminal).omitted,
			usage: "[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | " +
				"[-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]"},
		{name: "redo", usage: "cmdno", local: (*Terminal).redo},
		{name: "removewatches", usage: "path [-c|-d|-a] [-l]", options: "cdal", newerOptions: "pr", operands: 1, run: (*Terminal).removeWatches},
		{name: "set", usage: "[-s] [-v version] path data", options: "sv:", newerOptions: "b", operands: 2, run: (*Terminal).set},
		{name: "setAcl", usage: "[-s] [-v version] [-R] path acl", options: "sv:R", operands: 2, run: (*Terminal).setACL},
		{name: "setquota", usage: "-n|-b|-N|-B val path", ignoresArguments: true, run: (*Terminal).omitted},
		{name: "stat", usage: "[-w] path", options: "w", operands: 1, watchForm: "[-w] path", run: (*Terminal).stat},
		{name: "sync", usage: "path", operands: 1, run: (*Terminal).sync},
		{name: "version", run: (*Terminal).version},
		{name: "whoami", ignoresArguments: true, run: (*Terminal).whoAmI},
	}
}

func find(name string) *command {
	if i := slices.IndexFunc(commands, func(c command) bool { return c.name == name }); i >= 0 {
		return &commands[i]
	}
	return nil
}

// Names returns the names of zkCli's commands.
func Names() (names []string) {
	for _, c := range commands {
		names = append(names, c.name)
	}
	return names
}

// checkRequest returns the error with which the Java client would fail a request for path without sending it.
func (t *Terminal) checkRequest(path string) error {
	if err := checkPath(path); err != nil {
		return err
	}
	return t.checkConnected(path)
}

// checkConnected fails a request while the client is disconnected, as the Java client does. A [zk.Client] would hold
// the request until it reconnects.
func (t *Terminal) checkConnected(path string) error {
	if t.client.State() != zk.StateConnected {
		return keeperError{zk.ErrConnectionLoss, path}
	}
	return nil
}

func (t *Terminal) omitted(arguments) error {
	t.hint("hint.omitted")
	return nil
}

func (t *Terminal) version(a arguments) error {
	if len(a.operands) > 0 {
		return errUsage
	}
	t.print("ZooKeeper CLI version: 3.8.0")
	t.hint("hint.version")
	return nil
}

func (t *Terminal) close(arguments) error {
	t.client.Close() // the Java client ignores errors too
	t.clearWatches()
	return nil
}

func (t *Terminal) quit([]string) error {
	t.Exited = true
	return t.close(arguments{})
}

func (t *Terminal) connect(words []string) error {
	t.Reconnect(t.client)
	t.hasConnected = true
	if len(words) > 0 {
		t.hint("hint.host")
	}
	return nil
}

// Reconnect closes the client's session if it is open, and starts a new one; see also [Terminal.NeedsSession].
func (t *Terminal) Reconnect(client zk.Client) {
	client.Close()
	t.clearWatches()
	t.authFailed = false
	if c, ok := client.(reconnecter); ok {
		c.Reconnect()
	} else {
		t.NeedsSession = true
	}
}

// authenticate sends credentials or, if the current command was saved without its password, their digest.
func (t *Terminal) authenticate(scheme string, credentials []byte) error {
	digest := t.history[len(t.history)-1].digest
	if digest == "" {
		return t.client.AddAuth(scheme, credentials)
	}
	_, err := t.do(&wire.AuthRequest{Scheme: scheme, Auth: credentials, Digest: digest})
	return err
}

func (t *Terminal) addAuth(a arguments) error {
	var credentials []byte
	if len(a.operands) > 1 {
		credentials = []byte(a.operands[1])
	}
	if err := t.checkConnected(""); err != nil {
		return err
	}
	if err := t.authenticate(a.operands[0], credentials); err != zk.ErrAuthFailed {
		return withPath(err, "")
	}
	t.printEvent(zk.Event{Type: zk.EventSession, State: zk.StateAuthFailed})
	t.hint("hint.auth_failed")
	t.authFailed = true
	// The server hangs up, and the Java client stops without closing its session. Closing a disconnected client has
	// the same effect.
	timeout := t.env.After(time.Second)
	t.env.Wait(t.client.Disconnected(), timeout)
	t.env.Stop(timeout)
	return t.close(a)
}

func (t *Terminal) whoAmI(arguments) error {
	if err := t.checkConnected(""); err != nil {
		return err
	}
	reply, err := t.do(&wire.WhoAmIRequest{})
	if err != nil {
		return withPath(err, "")
	}
	t.print("Auth scheme: User")
	for _, id := range reply.(*wire.WhoAmIReply).IDs {
		t.print("%s: %s", id.Scheme, id.ID)
	}
	return nil
}

func (t *Terminal) sync(a arguments) error {
	if err := checkPath(a.operands[0]); err != nil {
		return err
	}
	code := zk.ErrConnectionLoss
	if t.checkConnected("") == nil {
		code, _ = t.client.Sync(a.operands[0]).(zk.Error)
	}
	if code == zk.OK {
		t.print("Sync is OK")
	} else {
		t.print("Sync has failed. rc=%d", int32(code))
	}
	return nil
}
