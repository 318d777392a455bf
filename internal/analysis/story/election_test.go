package story

import (
	"regexp"
	"strings"
	"testing"
)

// Where the clients elect a leader, a sentence about the ensemble's own leader or election must say whose it is.
func TestElectionNamesServersLeader(t *testing.T) {
	mentionsLeader := regexp.MustCompile(`\b(leader|election)\b`)
	argument := regexp.MustCompile(`\{\w+\}`)
	election := english.For("election")
	for key, text := range english {
		isVariant := strings.Contains(key, "@")
		isBetweenServers := strings.HasPrefix(key, "why.peer.") // explains a message of Zab, which no client takes part in
		if !strings.HasPrefix(key, "why.") || isVariant || isBetweenServers {
			continue
		}
		if mentionsLeader.MatchString(argument.ReplaceAllString(text, "")) && !strings.Contains(election[key], "servers'") {
			t.Errorf("%s needs a variant @election that speaks of the servers' leader: %s", key, election[key])
		}
	}
}
