package main

import (
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/i18n/helptext"
	"lockstep/internal/text/reflow"
)

// addLanguageFlag registers the --lang flag for all commands, and makes it apply to their help.
func addLanguageFlag(root *cobra.Command) {
	languages := i18n.Languages()
	root.PersistentFlags().String("lang", "", "display `language`: "+strings.Join(languages, ", ")+" (default: from the locale)")
	root.RegisterFlagCompletionFunc("lang", cobra.FixedCompletions(languages, cobra.ShellCompDirectiveNoFileComp))
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error {
		tag, err := chosenLanguage(root)
		if err != nil {
			return err
		}
		if format, _ := cmd.Flags().GetString("format"); format == "json" || format == "events" {
			tag = i18n.SourceLanguage // machine-readable output is not translated
		}
		reflow.Stdout.SetVerbatim(printsForPrograms(cmd))
		i18n.Use(tag)
		return nil
	}
	printEnglish := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		var english strings.Builder
		out := cmd.OutOrStdout()
		cmd.SetOut(&english)
		printEnglish(cmd, args)
		cmd.SetOut(out)
		tag, err := chosenLanguage(root) // --help skips PersistentPreRunE
		if err != nil {
			tag = i18n.SourceLanguage
		}
		help := helptext.Map(english.String(), func(text string) string { return i18n.TextIn(tag, text) }, reflow.Stdout.Width(helpWidth))
		fmt.Fprint(out, help)
	})
}

// printsForPrograms reports whether the output of a command is in a format for another program, such as JSON or a shell's
// completion script.
func printsForPrograms(cmd *cobra.Command) bool {
	if format, err := cmd.Flags().GetString("format"); err == nil {
		return format != "text"
	}
	isScript := cmd.HasParent() && cmd.Parent().Name() == "completion"
	return isScript || cmd.Name() == cobra.ShellCompRequestCmd
}

// chosenLanguage returns the language that --lang or else the locale selects.
func chosenLanguage(root *cobra.Command) (string, error) {
	flag := root.PersistentFlags().Lookup("lang")
	if !flag.Changed {
		return SystemLanguage(os.Getenv), nil
	}
	tag, err := ParseLanguage(flag.Value.String())
	if err != nil {
		return "", fmt.Errorf("--lang: %w", err)
	}
	return tag, nil
}

// errorLanguage returns the language for the error that ends a command. It reads the arguments itself, because parsing
// stops at the first invalid flag, which may precede --lang. Unlike the output, the error is translated in every format.
func errorLanguage(args []string) string {
	language := SystemLanguage(os.Getenv)
	for i, arg := range args {
		value, hasValue := strings.CutPrefix(arg, "--lang=")
		switch {
		case arg == "--": // the rest is another program's command line
			return language
		case arg == "--lang" && i+1 < len(args):
			value = args[i+1]
		case !hasValue:
			continue
		}
		if tag, err := ParseLanguage(value); err == nil {
			language = tag
		}
	}
	return language
}
