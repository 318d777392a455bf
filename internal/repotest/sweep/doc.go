// Package sweep tests that what a lesson displays stays true when the learner injects a fault or changes a parameter.
package sweep
