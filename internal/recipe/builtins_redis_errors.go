package recipe

import (
	"errors"
	"strings"

	"lockstep/internal/redis"
)

// redisErrors lists the error names that a Redis recipe can catch: error codes of Redis, followed by exception names of
// redis-py without the suffix "Error".
var redisErrors = []string{"ERR", "EXECABORT", "LOADING", "NOSCRIPT", "READONLY", "WRONGTYPE",
	"BusyLoading", "Connection", "ExecAbort", "NoScript", "ReadOnly", "Redis", "Response", "Timeout", "Watch"}

var errWatch = errors.New("WatchError: the transaction was aborted")

var redisExceptions = map[string]string{"EXECABORT": "ExecAbort", "LOADING": "BusyLoading", "NOSCRIPT": "NoScript", "READONLY": "ReadOnly"}

// redisErrorNames returns the names by which a recipe can catch err, or nil if err is not from a Redis server or
// client.
func redisErrorNames(err error) []string {
	switch e, byServer := errors.AsType[redis.Error](err); {
	case byServer && redisExceptions[e.Code()] != "":
		return []string{e.Code(), redisExceptions[e.Code()], "Response", "Redis"}
	case byServer:
		return []string{e.Code(), "Response", "Redis"}
	case errors.Is(err, errWatch):
		return []string{"WatchError", "Watch", "Redis"}
	case errors.Is(err, redis.ErrTimeout):
		return []string{"TimeoutError", "Timeout", "Redis"}
	case errors.Is(err, redis.ErrConnectionLost), errors.Is(err, redis.ErrNoMaster):
		return []string{"ConnectionError", "Connection", "Redis"}
	}
	return nil
}

// redisError returns the error that a built-in reports for the outcome of a request, or nil if the request succeeded.
func redisError(r redis.Reply, err error) error {
	switch e := redis.AsUnsupported(r); {
	case e != nil && e.Line > 0:
		return unsupported(messages.English().T("redis.in-script", "feature", e.Feature, "line", e.Line), e.Alternative)
	case e != nil:
		return unsupported(e.Feature, e.Alternative)
	case errors.Is(err, redis.ErrBlocked):
		return unsupportedDiagnostic(messages.English().T("redis.blocked"))
	case err != nil:
		return operationError{err}
	case r.Kind == redis.Failure:
		return operationError{redis.Error(r.Text)}
	}
	return nil
}

// connectionCommands maps commands that change or depend on a connection's state to the built-ins that must be used
// instead, so that the state is tracked.
var connectionCommands = map[string]string{
	"WATCH": "pipeline().watch(key)", "UNWATCH": "pipeline().unwatch()", "MULTI": "pipeline().multi()", "EXEC": "pipeline().execute()",
	"DISCARD": "pipeline().reset()", "SUBSCRIBE": "subscribe(channel)", "UNSUBSCRIBE": "subscribe(channel).close()",
	"WAIT": "replicated(count, ms)",
}

// unknownRedisName returns advice for an undefined name that exists in Redis or redis-py. It returns nil if there is no
// advice or the service is not Redis.
func unknownRedisName(service Service, name string) *diagnostic {
	if service != Redis && service != RedisMasters {
		return nil
	}
	command := strings.ToUpper(name)
	if hint := hintFor("redis.name." + name); hint != "" {
		return diagnosticf("undefined: %s; %s", name, hint)
	}
	if alternative := connectionCommands[command]; alternative != "" && serviceBuiltins[Redis][name] == nil {
		return diagnosticf("undefined: %s; use %s", name, alternative)
	}
	if e := redis.LookupUnsupported(command); e != nil && e.Alternative != "" {
		return unsupported(name, strings.ToLower(e.Alternative))
	}
	return nil
}
