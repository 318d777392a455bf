package backend

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/redis/cluster"
	"lockstep/scenarios"
)

// ServerVersions returns the distinct versions of the servers that have just run p, such as "ZooKeeper 3.8.0". It leaves
// out a server that does not answer.
func (t *Target) ServerVersions(ctx context.Context, p *scenarios.Plan) (versions []string) {
	if !UsesEnsemble(p) {
		return slices.DeleteFunc([]string{cluster.Version(ctx)}, func(v string) bool { return v == "" })
	}
	if !t.Existing() {
		return t.versions
	}
	return t.askVersions(ctx, t.addrs)
}

// askVersions returns the distinct versions of those ZooKeeper servers that answer.
func (t *Target) askVersions(ctx context.Context, addrs []string) (versions []string) {
	for _, addr := range addrs {
		ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
		version := t.Dialer.ServerVersion(ctx, addr)
		cancel()
		if version != "" && !slices.Contains(versions, version) {
			versions = append(versions, version)
		}
	}
	return versions
}
