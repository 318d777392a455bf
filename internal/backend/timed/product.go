package timed

import (
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// Product returns the name of the product whose real servers can repeat a run, or "" if Lockstep starts none for its service.
func Product(rec *scenarios.Recording) string {
	switch rec.Plan.Recipe.On {
	case recipe.ZooKeeper:
		return recipe.ZooKeeper.String()
	case recipe.Redis, recipe.RedisMasters:
		return recipe.Redis.String()
	}
	return ""
}
