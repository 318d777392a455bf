package realredis

import (
	"context"
	"slices"
	"strings"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/redisconn"
)

// responseTimeout is how long a running server may take to answer before the run fails.
const responseTimeout = 5 * time.Second

// Recipes are untrusted, so they connect as a user that cannot write files, contact other hosts or run commands such as
// FLUSHALL, which change data without a keyspace notification. The rule also applies to their Lua scripts.
const (
	recipeUser = "recipe"
	recipeACL  = "user " + recipeUser + " on nopass ~* &* +@all -@admin -@dangerous -select -move -psubscribe +keys +sort +info +role"
)

// socket is a connection to a server, for either commands or subscriptions.
type socket struct {
	conn        *redisconn.Conn
	watchedKeys []string // keys under WATCH
}

// dial connects directly to the server as the given user. If user is empty, it connects as the default user, which has
// all permissions.
func (s *server) dial(user string) (*socket, error) {
	conn, err := redisconn.Dial(context.Background(), s.addr,
		redisconn.Options{User: user, DialTimeout: responseTimeout, Notify: s.world.net.wake})
	if err != nil {
		return nil, err
	}
	return &socket{conn: conn}, nil
}

// pending reports whether the server has sent unread data or closed the connection.
func (sock *socket) pending() bool {
	return sock != nil && sock.conn.Pending()
}

func (sock *socket) close() {
	if sock != nil {
		sock.conn.Close()
	}
}

// do sends a command. It returns an error only if there is no valid reply; an error reply from Redis is returned as a
// value.
func (sock *socket) do(ctx context.Context, args ...string) (redis.Reply, error) {
	if name := strings.ToUpper(args[0]); name == "AUTH" || name == "HELLO" || name == "RESET" {
		// These commands can change the connection's user, and an ACL cannot forbid them.
		return redis.Fail(redis.Error("NOPERM a recipe cannot run " + name)), nil
	}
	return sock.conn.Do(ctx, args...)
}

// request sends a recipe's command or transaction and waits for the reply, without a time limit.
func (sock *socket) request(args []string) (redis.Reply, error) {
	ctx, watched := context.Background(), sock.watchedKeys
	switch args[0] {
	case "WATCH":
		sock.watchedKeys = append(sock.watchedKeys, args[1:]...)
	case "UNWATCH", "MULTI":
		sock.watchedKeys = nil
	}
	tx, ok := redis.ParseTransaction(args)
	if !ok {
		return sock.do(ctx, args...)
	}
	if slices.ContainsFunc(tx.Watched, func(key string) bool { return !slices.Contains(watched, key) }) {
		_, err := sock.do(ctx, "UNWATCH") // a WATCH was lost with an earlier connection, so abort
		return redis.Reply{}, err
	}
	for _, command := range slices.Insert(tx.Commands, 0, []string{"MULTI"}) {
		if _, err := sock.do(ctx, command...); err != nil {
			return redis.Reply{}, err
		}
	}
	return sock.do(ctx, "EXEC")
}

func responseContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), responseTimeout)
}

// query sends a command that must succeed without blocking.
func (sock *socket) query(args ...string) (redis.Reply, error) {
	ctx, cancel := responseContext()
	defer cancel()
	reply, err := sock.do(ctx, args...)
	if reply.Kind == redis.Failure {
		err = redis.Error(reply.Text)
	}
	return reply, err
}

// publication is a message that was published on a channel.
type publication struct{ channel, payload string }

// receive returns the messages published since the previous call. To be sure of reading them all, it sends PING and
// reads until the reply. If it reads a subscription confirmation on the way, count is the number of subscriptions in
// the last one; otherwise count is 0.
func (sock *socket) receive() (messages []publication, count int, err error) {
	ctx, cancel := responseContext()
	defer cancel()
	if err := sock.conn.Send("PING"); err != nil {
		return nil, 0, err
	}
	for {
		value, err := sock.conn.Receive(ctx)
		if err != nil {
			return messages, count, err
		}
		switch kind := element(value, 0); {
		case value.Kind == redis.Failure:
			return messages, count, redis.Error(value.Text)
		case kind == "pong", value.Kind == redis.Status: // without subscriptions, the reply to PING is a status
			return messages, count, nil
		case kind == "message":
			messages = append(messages, publication{element(value, 1), element(value, 2)})
		case kind == "pmessage":
			messages = append(messages, publication{element(value, 2), element(value, 3)})
		case strings.HasSuffix(kind, "subscribe"):
			count = int(value.Items[2].Int)
		}
	}
}
