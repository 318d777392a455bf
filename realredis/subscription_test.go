package realredis_test

import (
	"errors"
	"testing"

	"lockstep/fakeredis/redistest"
	"lockstep/realredis"
	"lockstep/redis"
)

func TestSubscribeReportsErrorReply(t *testing.T) {
	server := redistest.Start(t, "user default on nopass ~* resetchannels +@all")
	c := realredis.New(server.Addr, realredis.Options{})
	defer c.Close()
	sub, err := c.Subscribe("released")
	if reply, ok := errors.AsType[redis.Error](err); sub != nil || !ok || reply.Code() != "NOPERM" {
		t.Errorf("Subscribe = %v, %v; want a NOPERM error", sub, err)
	}
}
