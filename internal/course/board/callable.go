package board

import (
	"go.starlark.net/syntax"

	"lockstep/internal/record/recipelog"
	"lockstep/scenarios"
)

// callableNames returns the names to which Lockstep, a job or a top-level statement of the file refers, directly or through
// the file's functions.
func callableNames(file *syntax.File, p *scenarios.Plan) map[string]bool {
	functions := map[string][]syntax.Node{}
	for _, s := range file.Stmts {
		if def, ok := s.(*syntax.DefStmt); ok {
			functions[def.Name.Name] = append(functions[def.Name.Name], def)
		}
	}
	callable := map[string]bool{}
	var reach func(name string)
	reachNamesIn := func(root syntax.Node) {
		walk(root, func(n syntax.Node) {
			if id, ok := n.(*syntax.Ident); ok {
				reach(id.Name)
			}
		})
	}
	reach = func(name string) {
		if callable[name] {
			return
		}
		callable[name] = true
		for _, def := range functions[name] {
			reachNamesIn(def)
		}
	}
	for _, name := range recipelog.EntryPoints {
		reach(name)
	}
	for _, client := range p.Processes {
		eachTask(p.Job(client), func(t scenarios.JobTask) { reach(t.Run) })
	}
	for _, s := range file.Stmts {
		if _, isFunction := s.(*syntax.DefStmt); !isFunction {
			reachNamesIn(s)
		}
	}
	return callable
}

func eachTask(job []scenarios.JobTask, visit func(scenarios.JobTask)) {
	for _, t := range job {
		visit(t)
		eachTask(t.Do, visit)
		eachTask(t.Else, visit)
	}
}

// walk visits a node and all that it contains.
func walk(root syntax.Node, visit func(syntax.Node)) {
	syntax.Walk(root, func(n syntax.Node) bool {
		if n != nil {
			visit(n)
		}
		return true
	})
}
