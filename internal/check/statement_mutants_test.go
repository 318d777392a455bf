package check

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// operator is a way of mutating a statement. The first of its rewrites that matches a line applies.
type operator struct {
	name             string
	starlark, script []rewrite // script applies to the Lua and SQL in multi-line strings
}

// operators work on single lines, so every Starlark statement of a built-in recipe must fit on one.
var operators = []operator{
	{
		name: "delete", // a loop that is deleted runs its body at most once
		starlark: rewrites(`^( *)(if|elif) .*:$`, "$1$2 False:", `^( *)while (.*):$`, "${1}if $2:", `^( *for .* in )(.*):$`, "${1}list($2)[:1]:",
			`^( *)\S.*[^:]$`, "${1}pass"),
		script: rewrites(`^( *)(if|elseif) .* then$`, "$1$2 false then", `^ *(redis\.|return\b|local |WHERE |RETURNING ).*$`, ""),
	},
	{
		name: "invert",
		starlark: rewrites(`^( *)(if|elif|while) (.*):$`, "$1$2 not ($3):", ` if (.*) else `, " if not ($1) else ", ` if (.*)\]`, " if not ($1)]",
			` \+= `, " -= ", ` -= `, " += "),
		script: rewrites(`^( *)(if|elseif) (.*) then$`, "$1$2 not ($3) then", `^( *)WHERE (.*)$`, "${1}WHERE NOT ($2)"),
	},
}

// statementMutant is a recipe in which one statement has been changed.
type statementMutant struct {
	key  string // "FUNCTION | OPERATOR | STATEMENT", which does not depend on line numbers
	text string
}

var (
	docString   = regexp.MustCompile(`(?m)^ *""".*"""$`)
	luaComment  = regexp.MustCompile(`(?m) *-- .*$`)
	declaration = regexp.MustCompile(`^(?:def )?(\w+)`)
)

// statementMutants applies each operator to each statement of a self-contained recipe.
func statementMutants(text string) (all []statementMutant) {
	for _, comment := range []*regexp.Regexp{commentPattern, luaComment, docString} {
		text = comment.ReplaceAllString(text, "")
	}
	lines, seen := strings.Split(text, "\n"), map[string]int{}
	scope, inScript := "", false
	for i, line := range lines {
		if name := declaration.FindStringSubmatch(line); name != nil {
			scope = name[1]
		}
		if strings.Contains(line, `"""`) {
			inScript = !inScript
			continue
		}
		for _, op := range operators {
			changes := op.starlark
			if inScript {
				changes = op.script
			}
			k := slices.IndexFunc(changes, func(c rewrite) bool { return c.from.MatchString(line) })
			if k < 0 {
				continue
			}
			key := fmt.Sprintf("%s | %s | %s", scope, op.name, strings.TrimSpace(line))
			seen[key]++
			if seen[key] > 1 {
				key += fmt.Sprintf(" #%d", seen[key])
			}
			changed := slices.Clone(lines)
			changed[i] = changes[k].from.ReplaceAllString(line, changes[k].to)
			all = append(all, statementMutant{key, strings.Join(changed, "\n")})
		}
	}
	return all
}

func TestStatementMutants(t *testing.T) {
	const recipe = `"""Title."""
FREE = """
    -- a comment
    if ARGV[1] then
        return 1
    end
"""
def release(my):
    while my.n:  # a comment
        my.n -= 1
        my.n -= 1
`
	want := []struct{ key, line string }{
		{"FREE | delete | if ARGV[1] then", "if false then"},
		{"FREE | invert | if ARGV[1] then", "if not (ARGV[1]) then"},
		{"FREE | delete | return 1", "then\n\n    end"},
		{"release | delete | while my.n:", "if my.n:"},
		{"release | invert | while my.n:", "while not (my.n):"},
		{"release | delete | my.n -= 1", "pass\n        my.n -= 1"},
		{"release | invert | my.n -= 1", "my.n += 1\n        my.n -= 1"},
		{"release | delete | my.n -= 1 #2", "my.n -= 1\n        pass"},
		{"release | invert | my.n -= 1 #2", "my.n -= 1\n        my.n += 1"},
	}
	got := statementMutants(recipe)
	if len(got) != len(want) {
		t.Fatalf("got %d mutants, want %d: %v", len(got), len(want), got)
	}
	for i, m := range got {
		if m.key != want[i].key || !strings.Contains(m.text, want[i].line) {
			t.Errorf("got %q:\n%s\nwant %q with %q", m.key, m.text, want[i].key, want[i].line)
		}
	}
}
