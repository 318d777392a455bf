// Package redisconn provides single connections to a real Redis server, using redigo.
package redisconn

import (
	"context"
	"errors"
	"net"
	"strings"
	"time"

	redigo "github.com/gomodule/redigo/redis"

	"lockstep/internal/redis"
)

// Options configures a connection.
type Options struct {
	User         string        // a user that needs no password; the default user if empty
	DialTimeout  time.Duration // time limit for connecting and authenticating; none if 0
	WriteTimeout time.Duration // time limit for sending a command; none if 0
	Notify       func()        // called when a value arrives or the connection ends; must not block
}

// Conn is one connection. It never reconnects or retries, because transactions, subscriptions and WAIT depend on the
// connection. It reads in the background, so that it notices messages and disconnects while no command is running.
//
// Close and Pending may be called concurrently with the other methods.
type Conn struct {
	conn   redigo.Conn
	cancel context.CancelFunc
	values chan redis.Reply // closed when the connection ends
	ended  chan struct{}    // closed after values
	err    error            // why the connection ended; set before values is closed
}

// dialer replaces redigo's, which gives up after 30 s whatever the caller's limit is.
var dialer net.Dialer

// Dial connects to the server at addr, which is "host:port" or the absolute path of a Unix socket. The connection is
// closed when ctx ends.
func Dial(ctx context.Context, addr string, o Options) (*Conn, error) {
	dialCtx, cancel := WithTimeout(ctx, o.DialTimeout)
	defer cancel()
	network := "tcp"
	if strings.HasPrefix(addr, "/") {
		network = "unix"
	}
	// The server accepts any password for the user, but redigo authenticates only if there is one.
	conn, err := redigo.DialContext(dialCtx, network, addr, redigo.DialContextFunc(dialer.DialContext),
		redigo.DialUsername(o.User), redigo.DialPassword(o.User), redigo.DialWriteTimeout(o.WriteTimeout))
	if err != nil {
		return nil, err
	}
	c := &Conn{conn: conn, values: make(chan redis.Reply, 1), ended: make(chan struct{})}
	ctx, c.cancel = context.WithCancel(ctx)
	context.AfterFunc(ctx, func() { conn.Close() })
	if o.Notify == nil {
		o.Notify = func() {}
	}
	go func() {
		c.err = c.read(ctx, o.Notify)
		c.cancel()
		close(c.values)
		close(c.ended)
		o.Notify()
	}()
	return c, nil
}

// WithTimeout is like [context.WithTimeout], but a timeout of 0 means that there is no limit.
func WithTimeout(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	if timeout == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, timeout)
}

// read passes the server's values to Receive until the connection ends.
func (c *Conn) read(ctx context.Context, notify func()) error {
	for {
		value, err := c.conn.Receive()
		if errorReply, ok := errors.AsType[redigo.Error](err); ok {
			value = errorReply
		} else if err != nil {
			return err
		}
		select {
		case c.values <- toReply(value):
			notify()
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func toReply(value any) redis.Reply {
	switch v := value.(type) {
	case string:
		return redis.Reply{Kind: redis.Status, Text: v}
	case []byte:
		return redis.Text(string(v))
	case int64:
		return redis.Number(v)
	case redigo.Error:
		return redis.Fail(redis.Error(v))
	case []any:
		array := redis.Reply{Kind: redis.Array}
		for _, item := range v {
			array.Items = append(array.Items, toReply(item))
		}
		return array
	}
	return redis.Reply{}
}

// Send sends a command without waiting for its reply.
func (c *Conn) Send(command ...string) error {
	if len(command) == 0 {
		return errors.New("empty Redis command")
	}
	if err := c.conn.Send(command[0], redigo.Args{}.AddFlat(command[1:])...); err != nil {
		return err
	}
	return c.conn.Flush()
}

// Receive returns the next reply or published message. An error reply is returned as a value, not as an error.
func (c *Conn) Receive(ctx context.Context) (redis.Reply, error) {
	select {
	case value, ok := <-c.values:
		if !ok {
			return value, c.err
		}
		return value, nil
	case <-ctx.Done():
		return redis.Reply{}, ctx.Err()
	}
}

// Do sends a command and returns its reply. If there is none, it closes the connection, so that a late reply cannot be
// mistaken for that of the next command.
func (c *Conn) Do(ctx context.Context, command ...string) (reply redis.Reply, err error) {
	if err = c.Send(command...); err == nil {
		reply, err = c.Receive(ctx)
	}
	if err != nil {
		c.Close()
	}
	return reply, err
}

// Pending reports whether Receive would return at once, because a value has arrived or the connection has ended.
func (c *Conn) Pending() bool {
	select {
	case <-c.ended:
		return true
	default:
		return len(c.values) > 0
	}
}

// Close closes the connection and interrupts any call that is waiting for it.
func (c *Conn) Close() {
	c.cancel()
	c.conn.Close()
	<-c.ended
}
