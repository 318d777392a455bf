package main

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"lockstep/internal/service"
	"lockstep/scenarios"
)

// opensNewSessions reports whether the flags or the scenario let a client continue after an expiry.
func (c *checkCommand) opensNewSessions(p *scenarios.Plan) bool {
	return c.workload.NewSession || p.World.NewSession
}

func (c *checkCommand) canOfferNewSession(p *scenarios.Plan) bool {
	return service.Of(p.Recipe.On).Sessions && !c.opensNewSessions(p)
}

// offerNewSession follows a verdict that has tried an expiry. If the clients were ZooKeeper's and stopped there, it gives the
// command that lets them continue.
func (c *checkCommand) offerNewSession(w io.Writer, cmd *cobra.Command, p *scenarios.Plan) {
	if !c.canOfferNewSession(p) {
		return
	}
	fmt.Fprintln(w)
	printHanging(w, "", 0, checkText.T("offer.new-session"))
	fmt.Fprintln(w, "  "+checkLine(cmd, "--new-session"))
}
