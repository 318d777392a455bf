package scenarios

import (
	"errors"
	"fmt"
	"strings"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
	"lockstep/sim"
)

// positionError adds a source position to err. For an infinite loop, that is the line in the recipe. For any other
// error, it is the position of step s, unless err already has a position, s is nil, or the scenario was generated for a
// recipe file.
func (p *Plan) positionError(s *ScriptStep, err error) error {
	if loop, ok := errors.AsType[*sim.LoopError](err); ok {
		for _, src := range p.Recipe.Sources {
			if lines, n := strings.Split(src.Text, "\n"), int(loop.At.Line); src.File == loop.At.File && n >= 1 && n <= len(lines) {
				line := strings.Repeat(" ", src.Indent) + lines[n-1]
				column := 1 + len(line) - len(strings.TrimLeft(line, " \t"))
				return &mistake.Error{File: src.File, Line: src.Line + n, Column: column, Found: loop.Message, Source: line}
			}
		}
	}
	_, hasPosition := errors.AsType[*mistake.Error](err) // an error in a recipe already has a position
	if s == nil || err == nil || hasPosition || recipe.IsScript(p.Scenario.File) {
		return err
	}
	return fmt.Errorf("%s:%d:%d: %w", p.Scenario.Location(), s.Pos.Line, s.Pos.Column, err)
}

// A stoppedError wraps an error that kept the script from continuing.
type stoppedError struct{ err error }

func (e *stoppedError) Error() string { return e.err.Error() }
func (e *stoppedError) Unwrap() error { return e.err }

// withoutStop returns the error inside a stoppedError, and any other error as it is.
func withoutStop(err error) error {
	if stopped, ok := errors.AsType[*stoppedError](err); ok {
		return stopped.err
	}
	return err
}
