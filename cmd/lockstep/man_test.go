package main

import (
	"cmp"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockstep/internal/repotest/tier"
)

// The generator of the man pages is a test, so that it adds nothing to the program. "make dist" sets these flags.
var (
	manDir     = flag.String("man-dir", "", "write the man pages to this directory")
	manVersion = flag.String("man-version", "(devel)", "version in the footer of the man pages")
)

func TestManPages(t *testing.T) {
	dir := cmp.Or(*manDir, t.TempDir())
	for _, cmd := range manCommands() {
		page := manPage(cmd, *manVersion)
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden && !strings.Contains(page, escapeRoff("--"+f.Name)) {
				t.Errorf("%s omits --%s", manName(cmd), f.Name)
			}
		})
		if err := os.WriteFile(filepath.Join(dir, manName(cmd)+".1"), []byte(page), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

// Every page renders without warnings, and with the words of its help text.
func TestManPagesRender(t *testing.T) {
	t.Parallel()
	_, err := exec.LookPath("groff")
	tier.Need(t, "groff", err)
	special := &cobra.Command{Use: "special", Short: "Markup", Long: ".TH `a` \\n 'b'\n'c' ^~ \"d\" …\n\n  .e --f"}
	for _, cmd := range append(manCommands(), special) {
		var warnings strings.Builder
		groff := exec.Command("groff", "-man", "-ww", "-Tutf8", "-P-cbou")
		groff.Stdin = strings.NewReader(manPage(cmd, "v1.2.3"))
		groff.Stderr = &warnings
		out, err := groff.Output()
		if err != nil || warnings.Len() > 0 {
			t.Fatalf("%s: %v\n%s", manName(cmd), err, &warnings)
		}
		words := func(text string) string { return strings.Join(strings.Fields(text), " ") }
		for _, want := range []string{cmd.Short, cmd.Long, cmd.Example, "v1.2.3"} {
			if !strings.Contains(words(string(out)), words(want)) {
				t.Errorf("%s does not contain %q:\n%s", manName(cmd), want, out)
			}
		}
	}
}

// manCommands returns the commands that have a man page.
func manCommands() []*cobra.Command {
	root := newRootCmd(io.Discard)
	root.InitDefaultCompletionCmd()
	return commandTree(root)
}

func manName(cmd *cobra.Command) string { return strings.ReplaceAll(cmd.CommandPath(), " ", "-") }

// manPage returns the man page of a command, in roff.
func manPage(cmd *cobra.Command, version string) string {
	var page strings.Builder
	name := manName(cmd)
	fmt.Fprintf(&page, ".TH %s 1 \"\" \"Lockstep %s\" \"Lockstep Manual\"\n", escapeRoff(strings.ToUpper(name)), escapeRoff(version))
	page.WriteString(".nh\n.ad l\n") // a hyphenated flag or file name could not be copied
	fmt.Fprintf(&page, ".SH NAME\n%s \\- %s\n", name, escapeRoff(cmd.Short))

	page.WriteString(".SH SYNOPSIS\n")
	if cmd.Runnable() {
		fmt.Fprintf(&page, "%s\n.br\n", escapeRoff(cmd.UseLine()))
	}
	if cmd.HasAvailableSubCommands() {
		fmt.Fprintf(&page, "%s COMMAND [flags]\n", escapeRoff(cmd.CommandPath()))
	}
	fmt.Fprintf(&page, ".SH DESCRIPTION\n%s", roffText(cmp.Or(longHelp(cmd), cmd.Short)))

	if cmd.HasAvailableSubCommands() {
		page.WriteString(".SH COMMANDS\n")
	}
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			fmt.Fprintf(&page, ".TP\n.BR %s (1)\n%s\n", escapeRoff(manName(sub)), escapeRoff(sub.Short))
		}
	}

	page.WriteString(".SH OPTIONS\n")
	for _, f := range manFlags(cmd) {
		fmt.Fprintf(&page, ".TP\n\\fB%s\\fR\n%s\n", escapeRoff(f.syntax), escapeRoff(f.usage))
	}
	if cmd.HasExample() {
		fmt.Fprintf(&page, ".SH EXAMPLES\n%s", roffText(cmd.Example))
	}
	if cmd.HasParent() {
		fmt.Fprintf(&page, ".SH SEE ALSO\n.BR %s (1)\n", escapeRoff(manName(cmd.Parent())))
	}
	return page.String()
}

// manFlags returns the flags that cmd declares or inherits.
func manFlags(cmd *cobra.Command) []flagDoc {
	inherited := &cobra.Command{}
	inherited.Flags().AddFlagSet(cmd.InheritedFlags())
	return slices.Concat(flagDocs(cmd), flagDocs(inherited), []flagDoc{{syntax: "-h, --help", usage: "print the help text"}})
}

// roffText converts help text. Indented lines are tables or examples, so they keep their layout.
func roffText(text string) string {
	var b strings.Builder
	for line := range strings.SplitSeq(strings.Trim(text, "\n"), "\n") {
		switch {
		case line == "":
			b.WriteString(".PP\n")
		case unicode.IsSpace(rune(line[0])):
			fmt.Fprintf(&b, ".nf\n%s\n.fi\n", escapeRoff(line))
		default:
			fmt.Fprintln(&b, escapeRoff(line))
		}
	}
	return strings.ReplaceAll(b.String(), ".fi\n.nf\n", "")
}

// roffEscapes holds the characters that roff would interpret or replace with typographic ones.
var roffEscapes = map[rune]string{
	'\\': `\e`, '-': `\-`, '\'': `\(aq`, '"': `\(dq`, '`': `\(ga`, '^': `\(ha`, '~': `\(ti`, '\t': "  ",
}

func escapeRoff(line string) string {
	var b strings.Builder
	if strings.HasPrefix(line, ".") {
		b.WriteString(`\&`)
	}
	for _, r := range line {
		switch escape, ok := roffEscapes[r]; {
		case ok:
			b.WriteString(escape)
		case r > unicode.MaxASCII:
			fmt.Fprintf(&b, `\[u%04X]`, r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}
