package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"lockstep/internal/course/claims"
	"lockstep/internal/i18n"
	"lockstep/internal/text/reflow"
)

func newClaimsCmd() *cobra.Command {
	return &cobra.Command{
		Use:   "claims",
		Short: "Test common claims about distributed locks",
		Long: `Test claims that often appear in articles about distributed locks. Each verdict
is computed from simulated runs and comes with the commands to step through
them. The claims are also listed in the lesson browser.`,
		Example: "  lockstep claims",
		Args:    requireNoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			all, err := claims.All()
			if err != nil {
				return err
			}
			const indent = "    "
			out, width := cmd.OutOrStdout(), reflow.Stdout.Width(90)
			for i, c := range all {
				if err := c.Judge(cmd.Context()); err != nil {
					return err
				}
				if i > 0 {
					fmt.Fprintln(out)
				}
				for _, line := range reflow.Paragraphs(i18n.Quote(i18n.Text(c.Says))+" "+i18n.Sentence(c.Verdict()), width) {
					fmt.Fprintln(out, line)
				}
				for _, r := range c.Runs {
					for _, line := range reflow.Paragraphs(i18n.Text(r.Saw), width-len(indent)) {
						fmt.Fprintln(out, indent+line)
					}
					fmt.Fprintln(out, indent+r.PlayCommand())
				}
			}
			return nil
		},
	}
}
