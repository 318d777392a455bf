package redisclient

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/redisconn"
)

// Options holds a client's timeouts. A zero value selects the default, and a negative one means no limit.
type Options struct {
	DialTimeout time.Duration // time limit for connecting; the default is 5 s
	ReadTimeout time.Duration // time limit for a read or write, extended by Wait; the default is 5 s
}

const defaultTimeout = 5 * time.Second

// Client is a redis.Client for one server. It is safe for concurrent use.
type Client struct {
	addr      string
	options   Options // with defaults applied; 0 means no limit
	*lifetime         // ends when the client is closed

	mu   sync.Mutex // held while a command is running
	conn *redisconn.Conn
}

var _ redis.Client = (*Client)(nil)

// A lifetime is a context with the function that ends it. Exported types hold it by pointer, so that they stay comparable.
type lifetime struct {
	ctx    context.Context
	cancel context.CancelFunc
}

func newLifetime(parent context.Context) *lifetime {
	ctx, cancel := context.WithCancel(parent)
	return &lifetime{ctx, cancel}
}

// New returns a client for the server at addr, which is "host:port" or the absolute path of a Unix socket. The client
// connects on first use.
func New(addr string, o Options) *Client {
	o.DialTimeout = max(0, cmp.Or(o.DialTimeout, defaultTimeout))
	o.ReadTimeout = max(0, cmp.Or(o.ReadTimeout, defaultTimeout))
	return &Client{addr: addr, options: o, lifetime: newLifetime(context.Background())}
}

// Close closes the client's connections, including those of its subscriptions.
func (c *Client) Close() error {
	c.cancel()
	return nil
}

// dial opens a connection that is closed when ctx ends.
func (c *Client) dial(ctx context.Context) (*redisconn.Conn, error) {
	return redisconn.Dial(ctx, c.addr, redisconn.Options{DialTimeout: c.options.DialTimeout, WriteTimeout: c.options.ReadTimeout})
}

// Do sends one command and returns its reply.
func (c *Client) Do(command ...string) (reply redis.Reply, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.conn != nil && (c.conn.Pending() || c.ctx.Err() != nil) { // the connection or the client has been closed
		c.conn.Close()
		c.conn = nil
	}
	if c.conn == nil {
		if c.conn, err = c.dial(c.ctx); err != nil {
			return reply, connectionError(err)
		}
	}
	ctx, cancel := redisconn.WithTimeout(c.ctx, c.options.ReadTimeout)
	defer cancel()
	reply, err = c.conn.Do(ctx, command...)
	return reply, connectionError(err)
}

// connectionError wraps a failure in redis.ErrTimeout or redis.ErrConnectionLost. It returns nil if err is nil.
func connectionError(err error) error {
	if err == nil {
		return nil
	}
	if netErr, ok := errors.AsType[net.Error](err); ok && netErr.Timeout() {
		return fmt.Errorf("%w (%w)", redis.ErrTimeout, err)
	}
	return fmt.Errorf("%w (%w)", redis.ErrConnectionLost, err)
}
