package recipe

import (
	"regexp"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/text/mistake"
)

// zkCliOptions matches the options with which zkCli's create command selects a mode, at the start of a text.
var zkCliOptions = regexp.MustCompile(`^(-[es]{1,2}( +|$))+`)

// quotedFlags matches a text that consists of the flags of create, such as "EPHEMERAL|SEQUENTIAL".
var quotedFlags = regexp.MustCompile(`(?i)^((ephemeral|persistent|sequential|sequence)[-_|+, ]*)+$`)

// optionWarnings warns about a call that gives its mode as text, such as create("-e", "lock") in the syntax of the shell.
func (m *module) optionWarnings(call *syntax.CallExpr) []*mistake.Error {
	args := m.argumentsOf(call, "create")
	if m.service != ZooKeeper || args == nil {
		return nil
	}
	first, _ := m.constantValue(args["name"]).(starlark.String)
	second, _ := m.constantValue(args["mode"]).(starlark.String)
	if quotedFlags.MatchString(string(second)) && args["ephemeral"] == nil && args["sequence"] == nil {
		return []*mistake.Error{m.warningAt(syntax.Start(args["mode"]), "warning.quoted-flags")}
	}
	for _, text := range []string{string(first), string(second)} {
		options := strings.TrimSpace(zkCliOptions.FindString(text))
		if options == "" {
			continue
		}
		name := "name"
		if rest := strings.TrimSpace(zkCliOptions.ReplaceAllString(string(first), "")); rest != "" {
			name = quote(rest)
		} else if second != "" && !zkCliOptions.MatchString(string(second)) {
			name = second.String()
		}
		example := "create(" + name + ", " + modeOfOptions(string(first), string(second)) + ")"
		return []*mistake.Error{m.warningAt(syntax.Start(call), "warning.option", "value", quote(options), "code", example)}
	}
	return nil
}

// modeOfOptions returns the mode that zkCli's options at the start of the texts select.
func modeOfOptions(first, second string) string {
	options, mode := zkCliOptions.FindString(first)+zkCliOptions.FindString(second), "PERSISTENT"
	if strings.Contains(options, "e") {
		mode = "EPHEMERAL"
	}
	if strings.Contains(options, "s") {
		mode += "_SEQUENTIAL"
	}
	return mode
}
