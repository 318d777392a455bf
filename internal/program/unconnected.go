package program

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/program/judge"
)

// This file explains why a program has never connected. Lockstep sees no traffic then, so only the program's error and
// output can tell.

var (
	// failedConnection matches what a library reports when it cannot reach an address.
	failedConnection = regexp.MustCompile(`(?i)connection ?(refused|loss|time-?out|timed out)|(could not|unable to|cannot) connect|UnknownHost`)

	// unstartedClient matches what kazoo and Curator report when a client is used before it is started.
	unstartedClient = regexp.MustCompile(`ConnectionClosedError|Connection has been closed|was \[LATENT\]|must be started|is not started`)
)

// unconnectedError describes a client that has run alone without connecting. v is the violation of that run, or nil.
func (ch *checker) unconnectedError(c *client, v *judge.Violation) error {
	var cause, failure string
	if v != nil {
		cause = "\n" + explain(v)[0]
		failure = v.Reasons[0].Text
	}
	advice := adviseOnConnecting(failure, c.process.lastOutput(), ch.Listen)
	return c.process.errorf("the program never connected to the address that it was given; %s%s", advice, cause)
}

// adviseOnConnecting returns the likely remedy, given the error of the failed call, if any, the program's output and the
// value of --listen.
func adviseOnConnecting(failure string, output []string, listen string) string {
	checkAddress := "if the lock has a fixed address, use --listen"
	if listen != "" {
		checkAddress = "check that the lock's address is " + listen
	}
	evidence := strings.Join(slices.Concat(output, []string{failure}), "\n")
	switch {
	case judge.IsProgrammingError(failure):
		return "fix this error first"
	case failedConnection.MatchString(evidence):
		return checkAddress
	case unstartedClient.MatchString(evidence):
		return "its client seems not to be running, so call the client's start() before the lock uses it"
	}
	return "Lockstep cannot tell why: check that the program starts its client; " + checkAddress
}
