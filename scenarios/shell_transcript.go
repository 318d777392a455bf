package scenarios

import (
	"regexp"
	"strconv"
	"strings"
)

// promptOf returns the prompt of zkCli with which a pasted line starts, or "".
func promptOf(line string) string {
	return pastedPrompt.FindString(strings.TrimPrefix(line, "\ufeff"))
}

// promptNumber matches the end of zkCli's prompt, which counts the commands of its terminal.
var promptNumber = regexp.MustCompile(`\s(\d+)\]\s*$`)

// promptNumbers follows the numbers in the prompts of a pasted transcript. They show that it has several terminals, but not
// reliably which line belongs to which, so the shell only points that out.
type promptNumbers struct {
	hasLast bool
	last    int
	isStuck bool // the last number equals the one before it
}

// startsOver notes a prompt, and reports whether its number has failed to rise. If every line has the same number, it reports
// that only once.
func (p *promptNumbers) startsOver(prompt string) bool {
	match := promptNumber.FindStringSubmatch(prompt)
	if match == nil {
		return false
	}
	n, err := strconv.Atoi(match[1])
	if err != nil {
		return false
	}
	falls := p.hasLast && n < p.last
	repeats := p.hasLast && n == p.last
	isFirstRepeat := repeats && !p.isStuck
	*p = promptNumbers{hasLast: true, last: n, isStuck: repeats}
	return falls || isFirstRepeat
}
