package backend

import (
	"errors"
	"strings"

	"lockstep/internal/redis/cluster"
	"lockstep/internal/zookeeper/zkclient"
)

// IsLimit reports whether err means that the configuration or the version of the servers did not allow a run.
func IsLimit(err error) bool {
	return errors.As(err, new(*zkclient.LimitError)) || errors.As(err, new(delayError)) || errors.As(err, new(*cluster.VersionError))
}

// IsConnectionLimit reports whether err means that an existing ensemble did not accept all the connections of a run.
func IsConnectionLimit(err error) bool {
	limit, ok := errors.AsType[*zkclient.LimitError](err)
	return ok && limit.Setting == zkclient.MaxClientCnxns
}

// logDisabledCommands logs the four-letter commands that the servers did not allow, if there are any.
func (r *zooKeeperRun) logDisabledCommands() {
	if commands := r.DisabledCommands(); len(commands) > 0 {
		r.target.logf("4lw.commands.whitelist does not allow %s, so the server statistics were derived from this run's own connections",
			strings.Join(commands, ", "))
	}
}
