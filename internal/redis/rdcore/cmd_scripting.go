package rdcore

import (
	"slices"
	"strings"

	"lockstep/internal/redis"
	"lockstep/internal/redis/lua"
)

// eval implements "EVAL script numkeys [key ...] [arg ...]". If the script fails, its earlier writes are not rolled
// back.
func (c *Core) eval(args []string) redis.Reply {
	n, ok := parseInt(args[1])
	switch rest := int64(len(args) - 2); {
	case !ok:
		return redis.Fail(errNotInteger)
	case n > rest:
		return redis.Fail("ERR Number of keys can't be greater than number of args")
	case n < 0:
		return redis.Fail("ERR Number of keys can't be negative")
	}
	script, r := c.loadScript(args[0])
	if isError(r) {
		return r
	}
	return script.Run(c.runFromScript, args[2:2+n], args[2+n:])
}

// loadScript compiles and caches a script. The reply is its SHA-1, or an error.
func (c *Core) loadScript(text string) (*lua.Script, redis.Reply) {
	script, err := lua.Read(text)
	if err != nil {
		return nil, redis.Fail(redis.Error("ERR Error compiling script (new function): " + err.Error()))
	}
	if c.scripts == nil {
		c.scripts = map[string]string{}
	}
	c.scripts[script.SHA()] = text
	return script, redis.Text(script.SHA())
}

// evalSHA implements "EVALSHA sha numkeys [key ...] [arg ...]".
func (c *Core) evalSHA(args []string) redis.Reply {
	text, ok := c.scripts[strings.ToLower(args[0])]
	if !ok {
		return redis.Fail(redis.ErrNoScript)
	}
	return c.eval(append([]string{text}, args[1:]...))
}

// script implements the LOAD, EXISTS and FLUSH subcommands of SCRIPT.
func (c *Core) script(args []string) redis.Reply {
	switch sub := strings.ToUpper(args[0]); {
	case sub == "LOAD" && len(args) == 2:
		_, r := c.loadScript(args[1])
		return r
	case sub == "EXISTS" && len(args) > 1:
		var found []redis.Reply
		for _, sha := range args[1:] {
			_, ok := c.scripts[strings.ToLower(sha)]
			found = append(found, boolReply(ok))
		}
		return arrayReply(found...)
	case sub == "LOAD" || sub == "EXISTS":
		return arityError("script|" + sub)
	case sub == "FLUSH":
		c.FlushScripts()
		return redis.OK
	case sub == "KILL" || sub == "DEBUG" || sub == "HELP":
		return unsupportedReply("SCRIPT "+sub, "")
	}
	return redis.Fail(redis.Error("ERR unknown subcommand '" + args[0] + "'. Try SCRIPT HELP."))
}

// FlushScripts empties the script cache, which is neither persisted nor replicated.
func (c *Core) FlushScripts() { c.scripts = nil }

// noScriptCommands lists the commands that scripts may not call, apart from the blocking pops.
var noScriptCommands = []string{"EVAL", "EVALSHA", "SCRIPT", "SUBSCRIBE", "UNSUBSCRIBE", "WAIT", "WATCH", "UNWATCH", "MULTI", "EXEC", "DISCARD"}

// runFromScript executes a command called by a script.
func (c *Core) runFromScript(argv []string) redis.Reply {
	name := strings.ToUpper(argv[0])
	cmd, ok := c.lookupCommand(name)
	switch {
	case ok && !cmd.acceptsArity(len(argv)):
		return redis.Fail("ERR Wrong number of args calling Redis command from script")
	case slices.Contains(noScriptCommands, name) || redis.IsBlockingPop(name):
		return redis.Fail("ERR This Redis command is not allowed from script")
	case !ok && redis.LookupUnsupported(name) == nil:
		return redis.Fail("ERR Unknown Redis command called from script")
	}
	return c.run(argv)
}
