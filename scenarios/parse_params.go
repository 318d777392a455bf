package scenarios

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/text/mistake"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
)

const (
	maxParams         = 32
	maxStringParamLen = 200 // in bytes
)

// keywords lists the reserved words of the expression language.
var keywords = []string{"and", "contains", "else", "endsWith", "false", "if", "in", "let", "matches", "nil",
	"not", "or", "startsWith", "true", "get", "now", "date"}

// worldResults lists the results that report a world setting in milliseconds. A parameter may have one of these names,
// but in an expectation the name still refers to the result.
var worldResults = []string{"T", "tick"}

// reservedResults lists the results whose names a scenario cannot use for its parameters and clients. The list must
// never grow, or existing files would become invalid. A parameter or client may shadow a result that is not listed
// here; see also worldResults.
var reservedResults = []string{"acquired", "duration_ms", "failed", "latest_expiry", "max_holders", "messages", "next_holder",
	"overlap_ms", "peer_messages", "pings", "requests", "session", "slack", "violations", "waiting", "watch_events", "writes"}

// reservedMeaning describes the predefined meaning of a name, or returns "" if it has none.
func reservedMeaning(name string) string {
	switch {
	case slices.Contains(keywords, name) || slices.Contains(expression.Functions, name):
		return "a keyword or function in expressions"
	case slices.Contains(reservedResults, name):
		return "the name of a result"
	case slices.Contains(stateNames, name):
		return "the name of a state"
	case slices.Contains([]string{AllProcesses, NextProcess, TheHolder, Somebody, Everybody, Nobody}, name):
		return "a keyword that selects clients"
	case name == TheLeader:
		return "a keyword that selects a server"
	}
	return ""
}

// declareParams parses the "params" section. It adds each invalid parameter to b.missing, so that uses of that
// parameter cause no further errors.
func (b *binder) declareParams(n *yamltree.Node) {
	if n.Kind != yamltree.Mapping {
		b.report(n, n.String(), "a mapping from parameter names to defaults")
		return
	}
	b.missing = map[string]bool{}
	for i, f := range n.Fields {
		before := len(b.errs)
		p := Param{Pos: Pos(f.Pos), Name: f.Key}
		switch meaning := reservedMeaning(f.Key); {
		case i >= maxParams:
			b.reportAt(f.Pos, tooManyMessage("parameters", maxParams), "")
			return
		case !isValidName(f.Key):
			b.reportAt(f.Pos, "invalid parameter name "+quote(f.Key), validNameHint)
		case meaning != "":
			b.reportAt(f.Pos, nameClashMessage("parameter", f.Key, meaning), "")
		default:
			b.declareParam(&p, f.Value)
		}
		if len(b.errs) > before {
			b.missing[f.Key] = true
			continue
		}
		b.Params = append(b.Params, p)
	}
}

// declareParam parses a parameter's default value and, in the long form, its constraints.
func (b *binder) declareParam(p *Param, n *yamltree.Node) {
	if b.rejectList(n, "a default value, or a mapping such as {default: a, oneof: [a, b]}") {
		return
	}
	if n.Kind != yamltree.Mapping {
		p.Type, p.Default = b.literal(n)
		return
	}
	fields, ok := b.fieldsIn(guess.Param, n, "a parameter", []string{"default", "about", "min", "max", "oneof"}, "default")
	if !ok || fields["default"] == nil {
		return
	}
	p.Type, p.Default = b.literal(fields["default"])
	if p.Default == nil {
		return
	}
	if about := fields["about"]; about != nil {
		p.About = b.line(about)
	}
	p.Min, p.Max = b.paramBound(p, "min", fields["min"]), b.paramBound(p, "max", fields["max"])
	if p.Min != nil && p.Max != nil && isLessValue(p.Max, p.Min) {
		b.report(fields["max"], fmt.Sprintf("max (%s) is less than min (%s)", expression.Format(p.Max), expression.Format(p.Min)), "")
		return
	}
	if oneof := fields["oneof"]; oneof != nil {
		for _, item := range b.list(oneof, "values") {
			if v := b.literalOf(p.Type, item); v != nil {
				p.OneOf = append(p.OneOf, v)
			}
		}
	}
	if !p.Accepts(p.Default) {
		b.report(fields["default"], "invalid default "+expression.Format(p.Default), p.Allowed())
	}
}

func (b *binder) paramBound(p *Param, key string, n *yamltree.Node) any {
	switch {
	case n == nil:
		return nil
	case p.Type != Int && p.Type != Duration:
		b.report(n, key+" applies only to integer and duration parameters", "")
		return nil
	}
	return b.literalOf(p.Type, n)
}

// literalOf parses a literal that must have type t. It returns nil after an error.
func (b *binder) literalOf(t ParamType, n *yamltree.Node) any {
	got, v := b.literal(n)
	if v != nil && got != t {
		b.report(n, n.String(), t.String()+", to match the default")
		return nil
	}
	return v
}

// literal parses a literal and infers its type. The value is nil after an error.
func (b *binder) literal(n *yamltree.Node) (ParamType, any) {
	const expected = "an integer, boolean, duration or string"
	if n.Kind != yamltree.Scalar {
		b.report(n, n.String(), expected)
		return 0, nil
	}
	if strings.HasPrefix(n.Text, "=") {
		b.report(n, "a parameter cannot be defined by an expression", expected)
		return 0, nil
	}
	if !n.Quoted {
		for _, t := range []ParamType{Int, Bool, Duration} {
			v, err := t.parse(n.Text)
			if err != nil || t == Bool && !strings.EqualFold(n.Text, expression.Format(v)) { // "yes" and "on" are strings, not booleans
				continue
			}
			_, goErr := time.ParseDuration(n.Text)
			loose := t == Bool && n.Text != expression.Format(v) || t == Duration && goErr != nil
			b.looseDefaults = b.looseDefaults || loose
			if !loose || !b.strictDefaults {
				return t, v
			}
		}
		if _, err := strconv.ParseFloat(n.Text, 64); err == nil {
			b.report(n, "unsupported number "+n.Text, expected+" (quote the value to make it a string)")
			return 0, nil
		}
	}
	v, err := String.parse(n.Text)
	if err != nil {
		b.report(n, n.String(), err.Error())
		return 0, nil
	}
	return String, v
}

// parse parses a value of type t. The error describes the expected input.
func (t ParamType) parse(text string) (any, error) {
	var v any
	var err error
	switch t {
	case Int:
		v, err = strconv.Atoi(text)
	case Bool:
		var ok bool
		if v, ok = expression.ParseBool(text); !ok {
			err = strconv.ErrSyntax
		}
	case Duration:
		var d time.Duration
		if d, err = expression.ParseDuration(text); d.Abs() > expression.MaxDuration {
			return nil, fmt.Errorf("a duration of at most %s", expression.Format(expression.MaxDuration))
		}
		v = d
	case String:
		v = text
		if len(text) > maxStringParamLen {
			return nil, fmt.Errorf("a string of at most %d bytes", maxStringParamLen)
		}
		if what, _ := termtext.FindUnprintable(text); what != "" {
			return nil, fmt.Errorf("a string without %s", what)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("%v", t)
	}
	return v, nil
}

// assignParams sets every parameter to its given or default value. It reports invalid values and unknown parameters.
func (b *binder) assignParams(values map[string]string) {
	b.plan.Params = map[string]any{}
	names := make([]string, len(b.Params))
	for i, p := range b.Params {
		names[i] = p.Name
		b.plan.Params[p.Name] = p.Default
		text, ok := values[p.Name]
		if !ok {
			continue
		}
		v, err := p.Type.parse(text)
		if err != nil || !p.Accepts(v) {
			e := &mistake.Error{File: b.File, Param: p.Name, Found: "invalid value " + quote(text), Expected: p.Allowed()}
			if _, err := expression.ParseDuration(text); p.Type == Duration && errors.Is(err, expression.ErrNoUnit) {
				e.Found, e.Expected = err.Error(), ""
			}
			if err != nil && p.Type == String {
				e.Expected = err.Error() // Allowed does not mention the limits on strings
			}
			b.errs = append(b.errs, e)
			continue
		}
		b.plan.Params[p.Name] = v
	}
	for _, given := range sortedKeys(values) {
		if slices.Contains(names, given) {
			continue
		}
		e := &mistake.Error{File: b.File, Param: given, Found: "there is no parameter " + given, Expected: mistake.Either(names), Suggestion: mistake.Nearest(given, names)}
		if len(names) == 0 {
			e.Found, e.Expected = "this scenario has no parameters", ""
		} else {
			e.NamesParam = true
		}
		b.errs = append(b.errs, e)
	}
}
