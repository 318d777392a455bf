package backend

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/redis/cluster"
	"lockstep/scenarios"
)

// ServerVersions returns the distinct versions of the servers that run p, such as "ZooKeeper 3.8.0". It leaves
// out a server that does not answer.
func (t *Target) ServerVersions(ctx context.Context, p *scenarios.Plan) (versions []string) {
	if !UsesEnsemble(p) {
		return slices.DeleteFunc([]string{cluster.Version(ctx)}, func(v string) bool { return v == "" })
	}
	return t.ensembleVersions(ctx)
}

// ensembleVersions is like [Target.ServerVersions] for ZooKeeper. Once an existing ensemble has answered, it is not asked again.
func (t *Target) ensembleVersions(ctx context.Context) []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.Existing() && t.versions == nil {
		t.versions = t.askVersions(ctx, t.addrs)
	}
	return t.versions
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
