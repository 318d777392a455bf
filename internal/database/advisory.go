package database

import (
	"slices"
	"strings"

	"lockstep/internal/database/sqlplan"
)

// advisoryFunctions lists the functions that take an advisory key of one or two integers. Each has a variant with the
// suffix "_shared".
var advisoryFunctions = []string{
	"pg_advisory_lock",
	"pg_try_advisory_lock",
	"pg_advisory_xact_lock",
	"pg_try_advisory_xact_lock",
	"pg_advisory_unlock",
}

const unlockAllFunction = "pg_advisory_unlock_all"

// callAdvisory evaluates an advisory lock function, making at most one new call in each step. SQLite cannot suspend a
// query, so each step evaluates the query from the start, and calls made in earlier steps return their recorded
// results.
func (x *execution) callAdvisory(function string, key []any) (any, error) {
	x.advisoryCalls++
	switch {
	case x.advisoryCalls <= len(x.advisoryResults):
		return x.advisoryResults[x.advisoryCalls-1], nil
	case x.advisoryCalls > maxResultRows:
		return nil, limitError(maxResultRows, "advisory lock calls in a statement")
	case x.mustPause:
		return nil, errPaused
	}
	result, err := x.applyAdvisory(function, key)
	if err == nil {
		x.advisoryResults = appendCopy(x.advisoryResults, result)
		x.mustPause = true
	}
	return result, err
}

func (x *execution) applyAdvisory(function string, key []any) (_ any, err error) {
	const void, no, yes = "", int64(0), int64(1)
	if err := x.checkAdvisoryKey(key); err != nil {
		return nil, err
	}
	for i, part := range key {
		if key[i], err = convert(part, sqlplan.Integer); err != nil {
			return nil, &sqlplan.Error{Message: "an advisory lock needs an integer key; write " + function + "(hashtext(?))", Invalid: true}
		} else if part == nil {
			return nil, nil
		}
	}
	c := lockRequest{resource{kind: advisoryLock, key: strings.Join(literals(key), ",")}, sqlplan.Exclusive}
	if strings.HasSuffix(function, "_shared") {
		c.mode = sqlplan.Share
	}
	if function == unlockAllFunction {
		x.advisory = nil
		return void, nil
	}
	if strings.Contains(function, "_unlock") {
		i := slices.Index(x.advisory, c)
		if i < 0 {
			return no, nil
		}
		x.advisory = slices.Concat(x.advisory[:i], x.advisory[i+1:])
		return yes, nil
	}
	try := strings.Contains(function, "_try_")
	switch err := x.requestLock(c, !try); {
	case err == ErrLockNotAvailable:
		return no, nil
	case err != nil:
		return nil, err
	case len(x.advisory)+len(x.locks) >= maxLocksOrSavepoints:
		return nil, limitError(maxLocksOrSavepoints, "locks in a session")
	case strings.Contains(function, "_xact_"):
		x.hold(c)
	default:
		x.advisory = appendCopy(x.advisory, c)
	}
	if try {
		return yes, nil
	}
	return void, nil
}
