package stuck

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// A server may have both a plaintext and a TLS port. In that case, the "cons" command lists only the clients of the
// port on which it was received, whereas the "srvr" command counts the clients of both ports.

var errOtherPort = errors.New("cons does not list the clients of the server's other port (plaintext or TLS)")

// checkOtherPorts looks for servers that have clients on a second port, which the "cons" command does not list. It
// records the command as failed on those servers, so that their clients are not reported as disconnected. The check is
// skipped if "cons" listed the owner of every ephemeral znode, or if some server may not have answered it.
func (s *snapshot) checkOtherPorts(ctx context.Context) {
	unlisted := false
	for _, z := range s.znodes {
		unlisted = unlisted || z.owner != 0 && s.clientAddrs[z.owner] == ""
	}
	if !unlisted || !s.allAnswered("cons") {
		return
	}
	for _, server := range s.servers {
		if err := s.checkOtherPort(ctx, server); err != nil {
			s.failures["cons"] = append(s.failures["cons"], failure{server, err})
		}
	}
}

// checkOtherPort returns the majority result of five calls to checkConnectionCount, because clients that come and go can
// falsify a single one. It returns any other error at once.
func (s *snapshot) checkOtherPort(ctx context.Context, server string) error {
	const majority = 3
	votes := map[error]int{}
	for {
		err := s.checkConnectionCount(ctx, server)
		votes[err]++
		if votes[err] == majority || err != nil && !errors.Is(err, errOtherPort) {
			return err
		}
	}
}

var connectionCountPattern = regexp.MustCompile(`(?m)^Connections: (\d+)`)

// checkConnectionCount returns errOtherPort if the server's "srvr" command counts more connections than its "cons"
// command lists. Clients may come and go between commands, so it sends "srvr" both before and after "cons" and uses the
// lower count. If a command fails, the list cannot be confirmed, and it returns that error.
func (s *snapshot) checkConnectionCount(ctx context.Context, server string) error {
	var answers []string
	for _, command := range []string{"srvr", "cons", "srvr"} {
		limited, cancel := context.WithTimeout(ctx, commandTimeout)
		answer, err := s.Dialer.Query(limited, server, command)
		cancel()
		if err != nil {
			return fmt.Errorf("confirming the list with %s: %v", command, err)
		}
		answers = append(answers, answer)
	}
	if min(connectionCount(answers[0]), connectionCount(answers[2])) > strings.Count(answers[1], "(queued=") {
		return errOtherPort
	}
	return nil
}

// connectionCount returns the number of connections in an answer to the "srvr" command, or 0 if it has none.
func connectionCount(answer string) (n int) {
	if match := connectionCountPattern.FindStringSubmatch(answer); match != nil {
		n, _ = strconv.Atoi(match[1])
	}
	return n
}
