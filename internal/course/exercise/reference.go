package exercise

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/scenarios"
)

// A referenceEntry is an example of a call, with the key of its description in helpText.
type referenceEntry struct{ call, key string }

// serviceReference lists the most useful built-ins of each service, by the name of its message variant.
var serviceReference = map[string][]referenceEntry{
	"zookeeper": {
		{"create(name, mode)", "zookeeper.create"},
		{"PERSISTENT, EPHEMERAL", "zookeeper.modes"},
		{"delete(name)", "zookeeper.delete"},
		{"children()", "zookeeper.children"},
		{"by_number(names, prefix)", "zookeeper.sort"},
		{"watch(name)", "zookeeper.watch"},
		{"wait(source)", "wait"},
		{"exists(name)", "zookeeper.exists"},
		{"get(name)", "zookeeper.get"},
		{"set(name, text)", "zookeeper.set"},
		{"sync()", "zookeeper.sync"},
		{"session_id()", "zookeeper.session"},
		{"transaction()", "zookeeper.transaction"},
	},
	"redis": {
		{"set(key, value, nx = True, px = ms)", "redis.set"},
		{"setnx(key, value)", "redis.setnx"},
		{"get(key)", "redis.get"},
		{"getset(key, value)", "redis.getset"},
		{"delete(key)", "redis.delete"},
		{"expire(key, ms)", "redis.expire"},
		{"eval(script, keys, arguments)", "redis.eval"},
		{"subscribe(channel)", "redis.subscribe"},
		{"publish(channel, text)", "redis.publish"},
		{"wait(source)", "wait"},
		{"wall_clock()", "clock"},
	},
	"database": {
		{"sql(statement, parameter …)", "database.sql"},
		{"wall_clock()", "clock"},
	},
}

var commonReference = []referenceEntry{
	{"pause(ms)", "pause"},
	{"unique()", "unique"},
	{"attempt(function, …)", "attempt"},
	{"retry(function, …)", "retry"},
	{"surely(function, …)", "surely"},
	{"catch(errors, function, …)", "catch"},
	{"fail(why)", "fail"},
	{"give_up(my)", "cleanup"},
	{"names.index(name)", "index"},
	{"name.startswith(text)", "prefix"},
}

// rareReference lists the remaining built-ins of a service. Few locks need them, but an error may suggest one.
var rareReference = map[string][]referenceEntry{
	"zookeeper": {
		{"watch_children()", "zookeeper.watch-children"},
		{"watch_data(name)", "zookeeper.watch-data"},
		{"ensure_path(name)", "zookeeper.ensure-path"},
		{"state()", "zookeeper.state"},
		{"watch_state(state)", "zookeeper.watch-state"},
		{"stop()", "zookeeper.stop"},
		{"deadline(ms)", "deadline"},
		{"clock()", "monotonic-clock"},
		{"wall_clock()", "clock"},
		{"background(function, …)", "background"},
	},
}

// outlineReference explains what existing code would show. It comes first if the learner starts from an empty file.
var outlineReference = []referenceEntry{
	{"def acquire(my):", "acquire"},
	{"def release(my):", "release"},
	{"my.place = …", "my"},
	{"while True:", "syntax"},
}

// Reference returns a short reference of the functions that a run's recipe can use, with each entry in Markdown. The
// functions that the learner is unlikely to need are returned separately. A small fix needs only those of its starter and
// its solution.
func Reference(rec *scenarios.Recording) (needed, others []string) {
	exercise := rec.Plan.Exercise
	service := servicetraits.Of(rec.Trace).Messages
	functions := slices.Concat(serviceReference[service], commonReference)
	if exercise.Blank {
		functions = slices.Concat(outlineReference, functions)
	}
	var used []string
	isSmallFix := exercise.Solution != nil && !exercise.Blank && exercise.Stages == nil
	if isSmallFix {
		used = words.FindAllString(comments.ReplaceAllString(rec.Plan.Starter()+"\n"+exercise.Solution.Inlined(), ""), -1)
	}
	for _, f := range functions {
		if !isSmallFix || slices.Contains(used, f.function()) {
			needed = append(needed, f.markdown())
		} else {
			others = append(others, f.markdown())
		}
	}
	for _, f := range rareReference[service] {
		others = append(others, f.markdown())
	}
	return needed, others
}

func (e referenceEntry) markdown() string { return "**`" + e.call + "`** " + helpText.T(e.key) }

var (
	words    = regexp.MustCompile(`\w+`)
	comments = regexp.MustCompile(`#.*`)
)

// function returns the name of the function or method that an entry is about.
func (e referenceEntry) function() string {
	call, _, isCall := strings.Cut(e.call, "(")
	if !isCall {
		return "create" // the entry lists its modes
	}
	return call[strings.LastIndex(call, ".")+1:]
}
