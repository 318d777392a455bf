package redis

import (
	"fmt"
	"slices"
	"strconv"
	"time"
)

// Do sends a command through a client. If the client is not a [Doer], Do calls the corresponding [Client] method, and
// supports only SET, GET, DEL, INCR, PUBLISH, PEXPIRE and EVAL.
func Do(c Client, command ...string) (Reply, error) {
	if d, ok := c.(Doer); ok {
		return d.Do(command...)
	}
	switch name, args := command[0], command[1:]; {
	case name == "SET" && len(args) >= 2 && !slices.Contains(args[2:], "GET"):
		done, err := c.Set(args[0], args[1], SetOption{args[2:]})
		return replyIf(done, OK, Reply{}), err
	case name == "GET" && len(args) == 1:
		text, found, err := c.Get(args[0])
		return replyIf(found, Text(text), Reply{}), err
	case name == "DEL":
		n, err := c.Del(args...)
		return Number(int64(n)), err
	case name == "INCR" && len(args) == 1:
		n, err := c.Incr(args[0])
		return Number(n), err
	case name == "PUBLISH" && len(args) == 2:
		n, err := c.Publish(args[0], args[1])
		return Number(int64(n)), err
	case name == "PEXPIRE" && len(args) == 2:
		if ttl, err := time.ParseDuration(args[1] + "ms"); err == nil {
			found, err := c.PExpire(args[0], ttl)
			return replyIf(found, Number(1), Number(0)), err
		}
	case name == "EVAL" && len(args) >= 2:
		if n, err := strconv.Atoi(args[1]); err == nil && n >= 0 && n <= len(args)-2 {
			return c.Eval(args[0], args[2:2+n], args[2+n:]...)
		}
	}
	return Reply{}, fmt.Errorf("redis: %T must implement Doer to send %q", c, command)
}

func replyIf(condition bool, yes, no Reply) Reply {
	if condition {
		return yes
	}
	return no
}
