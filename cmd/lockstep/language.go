package main

import (
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/i18n/helptext"
	"lockstep/internal/i18n/locale"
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
		fmt.Fprint(out, helptext.Map(english.String(), func(text string) string { return i18n.TextIn(tag, text) }))
	})
}

// chosenLanguage returns the language that --lang or else the locale selects.
func chosenLanguage(root *cobra.Command) (string, error) {
	flag := root.PersistentFlags().Lookup("lang")
	if !flag.Changed {
		return locale.System(os.Getenv), nil
	}
	tag, err := locale.Parse(flag.Value.String())
	if err != nil {
		return "", fmt.Errorf("--lang: %w", err)
	}
	return tag, nil
}
