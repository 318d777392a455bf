package realredis

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"lockstep/internal/real/resp"
	"lockstep/redis"
)

// Options holds a client's timeouts. A zero value selects the default of go-redis.
type Options struct {
	DialTimeout time.Duration // time limit for connecting; the default is 5 s
	ReadTimeout time.Duration // time limit for a read or write, extended by Wait; the default is 5 s
}

// Client is a redis.Client for one server. It is safe for concurrent use.
type Client struct {
	redis.Commands
	conn *goredis.Client
}

var _ redis.Client = (*Client)(nil)

// New returns a client for the server at addr, of the form "host:port". The client connects on first use.
func New(addr string, o Options) *Client {
	c := &Client{conn: goredis.NewClient(&goredis.Options{
		Addr:            addr,
		Protocol:        2,
		DialTimeout:     o.DialTimeout,
		ReadTimeout:     o.ReadTimeout,
		WriteTimeout:    o.ReadTimeout,
		MaxRetries:      -1,
		PoolSize:        1,
		DisableIdentity: true,
	})}
	c.Commands = redis.Commands{Doer: c}
	return c
}

// Close closes the client's connections, including those of its subscriptions.
func (c *Client) Close() error { return c.conn.Close() }

// Do sends one command and returns its reply.
func (c *Client) Do(command ...string) (redis.Reply, error) {
	args := make([]any, len(command))
	for i, arg := range command {
		args[i] = arg
	}
	// go-redis decodes both status replies and bulk strings as strings, so read the raw reply to distinguish them.
	cmd := goredis.NewRawCmd(context.Background(), args...)
	err := c.conn.Process(context.Background(), cmd)
	if err != nil {
		return convertError(err)
	}
	return resp.Decode(cmd.Val())
}

// convertError converts a go-redis error. A null reply or an error reply from the server becomes a Reply. Any other
// failure is wrapped in redis.ErrTimeout or redis.ErrConnectionLost.
func convertError(err error) (redis.Reply, error) {
	var replyErr goredis.Error
	var netErr net.Error
	switch {
	case errors.Is(err, goredis.Nil):
		return redis.Reply{}, nil
	case errors.As(err, &replyErr):
		return redis.Fail(redis.Error(strings.TrimPrefix(replyErr.Error(), "-"))), nil
	case errors.As(err, &netErr) && netErr.Timeout():
		return redis.Reply{}, fmt.Errorf("%w (%w)", redis.ErrTimeout, err)
	}
	return redis.Reply{}, fmt.Errorf("%w (%w)", redis.ErrConnectionLost, err)
}

// asError is like convertError, but returns an error reply as a redis.Error.
func asError(err error) error {
	r, err := convertError(err)
	if err == nil {
		return redis.Error(r.Text)
	}
	return err
}

// Wait sends WAIT and returns the number of replicas that have acknowledged the client's writes. It extends the read
// timeout by the timeout of the command.
func (c *Client) Wait(replicas int, timeout time.Duration) (int, error) {
	readTimeout := c.conn.Options().ReadTimeout + timeout
	if timeout == 0 {
		readTimeout = 0 // WAIT with a zero timeout blocks indefinitely
	}
	cmd := goredis.NewIntCmd(context.Background(), "WAIT", replicas, redis.Millis(timeout))
	err := c.conn.WithTimeout(readTimeout).Process(context.Background(), cmd)
	if err != nil {
		return 0, asError(err)
	}
	return int(cmd.Val()), nil
}
