package shell

import (
	"regexp"
	"slices"
	"strings"
)

// promptPattern matches the prompts of zkCli and of Lockstep, but not a listing such as "[zk_test, zookeeper]". Its groups are a
// client that the user has put before the line, and the prompt if it is zkCli's. internal/page/js/prompt.js has the same pattern.
var promptPattern = regexp.MustCompile(`^\s*(c\d+:\s*)?(?:(\[zk:.*?\([A-Z_]+\)\s*\d*\]|\[zk\w*:[^\]]*\])|(?:c\d+)?>)\s*`)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// A pastedLine is a command, and the prompt of zkCli that it had, if any. The session reads the number in that prompt.
type pastedLine struct{ prompt, command string }

// pastedLines splits pasted text into lines, of which the last is unfinished and may be empty. If any line has a prompt,
// the text is a transcript: the prompts are split off, and the other lines, which are output, become empty.
func pastedLines(text string) (pasted []pastedLine) {
	lines := strings.Split(lineEnds.Replace(text), "\n")
	isTranscript := slices.ContainsFunc(lines, promptPattern.MatchString)
	for _, line := range lines {
		switch match := promptPattern.FindStringSubmatch(line); {
		case match != nil:
			pasted = append(pasted, pastedLine{prompt: match[2], command: match[1] + line[len(match[0]):]})
		case isTranscript:
			pasted = append(pasted, pastedLine{})
		default:
			pasted = append(pasted, pastedLine{command: line})
		}
	}
	return pasted
}
