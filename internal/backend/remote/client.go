package remote

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"time"

	"lockstep/internal/realio/supervise"
)

// List returns the names of the current user's ensembles, in sorted order. An ensemble is dead if its owning process
// exited without cleaning up. List removes the sockets of dead ensembles, so each is reported only once.
func List() (live, dead []string, err error) {
	if supervise.CheckServers() != nil { // no ensemble can be running on this system
		return nil, nil, nil
	}
	all, err := socketNames()
	if err != nil {
		return nil, nil, err
	}
	for _, name := range all {
		path, err := socketPath(name)
		if err != nil {
			return nil, nil, err
		}
		removed, err := removeIfStale(path)
		if err != nil {
			return nil, nil, err
		}
		if removed {
			dead = append(dead, name)
		} else {
			live = append(live, name)
		}
	}
	return live, dead, nil
}

// removeIfStale removes a socket that has no listener, and reports whether it was stale.
func removeIfStale(path string) (bool, error) {
	c, err := net.Dial("unix", path)
	if err == nil {
		c.Close()
		return false, nil
	}
	if !errors.Is(err, syscall.ECONNREFUSED) { // the socket is already gone, or its owner is busy
		return false, nil
	}
	if err := os.Remove(path); err != nil && !os.IsNotExist(err) {
		return false, err
	}
	return true, nil
}

// Ask sends a request to the owner of an ensemble and returns its reply. It returns an error if the owner cannot be
// reached or sends no valid reply; a failed request is reported in Reply.Error.
func Ask(ctx context.Context, name string, r Request) (Reply, error) {
	path, err := socketPath(name)
	if err != nil {
		return Reply{}, err
	}
	var dialer net.Dialer
	c, err := dialer.DialContext(ctx, "unix", path)
	if err != nil {
		return Reply{}, fmt.Errorf("cannot find ensemble %s: %w", name, err)
	}
	defer c.Close()
	stop := context.AfterFunc(ctx, func() { c.SetDeadline(time.Unix(1, 0)) })
	defer stop()
	if err := json.NewEncoder(c).Encode(r); err != nil {
		return Reply{}, noReplyError(ctx, name, err)
	}
	answer, err := bufio.NewReader(io.LimitReader(c, maxMessageSize)).ReadBytes('\n')
	if err != nil {
		return Reply{}, noReplyError(ctx, name, err)
	}
	var reply Reply
	if err := json.Unmarshal(answer, &reply); err != nil {
		return Reply{}, fmt.Errorf("ensemble %s returned %.80q instead of a JSON object: %w", name, answer, err)
	}
	return reply, nil
}

// noReplyError returns the error for a missing reply, which means that ctx has ended or the owner has exited.
func noReplyError(ctx context.Context, name string, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return fmt.Errorf("the process that manages ensemble %s exited without replying: %w", name, err)
}
