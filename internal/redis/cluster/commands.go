package cluster

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/redis"
	"lockstep/internal/redis/lua"
)

// A recentCommand is a form of a command that Redis 6.0 lacks.
type recentCommand struct {
	names    []string
	operands int      // number of arguments between the name and the options
	options  []string // the form has all of these; "" stands for any argument
	since    [2]int   // major and minor version
}

// recentCommands lists the forms that the simulator accepts, the most recent first.
var recentCommands = []recentCommand{
	{[]string{"SET"}, 2, []string{"NX", "GET"}, [2]int{7, 0}},
	{[]string{"EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT"}, 2, []string{""}, [2]int{7, 0}},
	{[]string{"GETDEL", "LMOVE", "BLMOVE"}, 0, nil, [2]int{6, 2}},
	{[]string{"LPOP", "RPOP"}, 1, []string{""}, [2]int{6, 2}},
	{[]string{"SET"}, 2, []string{"GET"}, [2]int{6, 2}},
	{[]string{"SET"}, 2, []string{"EXAT"}, [2]int{6, 2}},
	{[]string{"SET"}, 2, []string{"PXAT"}, [2]int{6, 2}},
	{[]string{"ZADD"}, 1, []string{"GT"}, [2]int{6, 2}},
	{[]string{"ZADD"}, 1, []string{"LT"}, [2]int{6, 2}},
	{[]string{"ZRANGE"}, 3, []string{"BYSCORE"}, [2]int{6, 2}},
	{[]string{"ZRANGE"}, 3, []string{"REV"}, [2]int{6, 2}},
}

// match returns the name and the options by which a command has this form, or nil if it does not.
func (c recentCommand) match(args []string) (words []string) {
	if len(args) <= c.operands || !slices.Contains(c.names, strings.ToUpper(args[0])) {
		return nil
	}
	words = []string{strings.ToUpper(args[0])}
	given := args[1+c.operands:]
	for _, option := range c.options {
		i := slices.IndexFunc(given, func(arg string) bool { return option == "" || strings.EqualFold(arg, option) })
		if i < 0 {
			return nil
		}
		words = append(words, given[i])
	}
	return words
}

// A VersionError reports that the installed server is too old for a command.
type VersionError struct {
	installed, command, needed string
}

func (e *VersionError) Error() string {
	return fmt.Sprintf("%s is installed, but the command %q needs Redis %s or later", e.installed, e.command, e.needed)
}

// CheckCommand returns a [*VersionError] if a server whose [Version] is given is known to be too old for a command, or
// for one in its transaction or Lua script.
func CheckCommand(version string, args []string) error {
	var installed [2]int
	//i18n:ignore the format of a version
	if _, err := fmt.Sscanf(version, "Redis %d.%d", &installed[0], &installed[1]); err != nil {
		return nil // Valkey has all these commands
	}
	if slices.Compare(installed[:], recentCommands[0].since[:]) >= 0 {
		return nil
	}
	for _, command := range expand(args) {
		for _, c := range recentCommands {
			if words := c.match(command); words != nil && slices.Compare(installed[:], c.since[:]) < 0 {
				return &VersionError{version, strings.Join(words, " "), fmt.Sprintf("%d.%d", c.since[0], c.since[1])}
			}
		}
	}
	return nil
}

// expand returns the commands that a request may make the server execute.
func expand(args []string) (commands [][]string) {
	if tx, ok := redis.ParseTransaction(args); ok {
		for _, command := range tx.Commands {
			commands = append(commands, expand(command)...)
		}
		return commands
	}
	switch {
	case len(args) < 3: // too short to have a script
	case strings.EqualFold(args[0], "SCRIPT") && strings.EqualFold(args[1], "LOAD"):
		return lua.Calls(args[2], nil)
	case strings.EqualFold(args[0], "EVAL"):
		keys, argv := splitKeys(args[2:])
		script, _ := lua.Read(args[1])
		return slices.Concat(dryRun(script, keys, argv), lua.Calls(args[1], argv))
	case strings.EqualFold(args[0], "EVALSHA"):
		keys, argv := splitKeys(args[2:])
		return dryRun(lua.Find(strings.ToLower(args[1])), keys, argv)
	}
	return [][]string{args}
}

// splitKeys splits "numkeys [key ...] [arg ...]". It returns nothing if numkeys is invalid, which the server reports.
func splitKeys(operands []string) (keys, args []string) {
	n, err := strconv.Atoi(operands[0])
	if err != nil || n < 0 || n >= len(operands) {
		return nil, nil
	}
	return operands[1 : 1+n], operands[1+n:]
}

// dryRun returns the commands that a script executes if every reply is nil, 0 or 1, which are the replies on which locks
// branch. That finds the commands that the script builds at run time. The script may be nil.
func dryRun(script *lua.Script, keys, args []string) (commands [][]string) {
	if script == nil {
		return nil
	}
	for _, reply := range []redis.Reply{{}, redis.Number(0), redis.Number(1)} {
		script.Run(func(command []string) redis.Reply {
			commands = append(commands, command)
			return reply
		}, keys, args)
	}
	return commands
}
