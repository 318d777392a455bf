package backend

import (
	"context"

	"lockstep/internal/redis/cluster"
	"lockstep/internal/redis/realredis"
	"lockstep/scenarios"
)

var redisDriver = driver{
	name:           "Redis",
	checkInstalled: cluster.CheckInstalled,
	checkPlan:      realredis.CheckPlan,
	open:           (*Target).openRedis,
}

// openRedis starts a cluster that lasts for one run.
func (t *Target) openRedis(ctx context.Context, _ *scenarios.Plan, s scenarios.Setup, _ runOptions) (scenarios.LiveBackend, error) {
	text := messages.N("starting.redis", s.Servers)
	if s.Redis.Sentinels > 0 {
		text = messages.T("starting.sentinels", "servers", s.Servers, "sentinels", s.Redis.Sentinels)
	}
	t.logf("%s", text)
	b, err := realredis.New(ctx, s)
	if err != nil {
		return nil, Unavailable(ctx, err)
	}
	return b, nil
}
