package shell

import (
	"regexp"
	"slices"
	"strings"
)

// promptPattern matches the prompts of zkCli and of Lockstep, but not a listing such as "[zk_test, zookeeper]".
// page/js/prompt.js has the same pattern.
var promptPattern = regexp.MustCompile(`^\s*(\[zk:.*?\([A-Z_]+\)\s*\d*\]|\[zk\w*:[^\]]*\]|(c\d+)?>)\s*`)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// pastedLines splits pasted text into lines, of which the last is unfinished and may be empty. If any line has a prompt,
// the text is a transcript: the prompts are removed, and the other lines, which are output, become empty.
func pastedLines(text string) []string {
	lines := strings.Split(lineEnds.Replace(text), "\n")
	if !slices.ContainsFunc(lines, promptPattern.MatchString) {
		return lines
	}
	for i, line := range lines {
		lines[i] = ""
		if prompt := promptPattern.FindString(line); prompt != "" {
			lines[i] = line[len(prompt):]
		}
	}
	return lines
}
