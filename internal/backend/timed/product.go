package timed

import (
	"lockstep/lock"
	"lockstep/scenarios"
)

// Product returns the name of the product whose real servers can repeat a run, or "" if Lockstep starts none for its service.
func Product(rec *scenarios.Recording) string {
	switch rec.Plan.Recipe.On {
	case lock.ZooKeeper:
		return lock.ZooKeeper.String()
	case lock.Redis, lock.RedisMasters:
		return lock.Redis.String()
	}
	return ""
}
