package python

import (
	"slices"
	"strings"
)

// createFlag matches a flag of create as the ZooKeeper paper or a client library spells it. Its groups are the whole
// expression, and the flag without its prefixes.
const createFlag = `\b((?:\w+\.)*(?:ZOO_|Flag)?((?i:ephemeral|persistent|sequential|sequence)))\b`

const flagPair = createFlag + `\s*(?:[|+&,]|and|or)\s*` + createFlag

// joinFlags rewrites "EPHEMERAL | SEQUENTIAL" to "EPHEMERAL_SEQUENTIAL".
func joinFlags(m match) bool {
	isOwn := func(flag string) bool {
		name, _, _ := strings.Cut(flag, ".")
		return name == "my" || m.file.defines(name)
	}
	endsInKeyword := strings.HasPrefix(strings.TrimSpace(m.mask[m.end:]), "=")
	if m.isField() || endsInKeyword || isOwn(m.group(1).text) || isOwn(m.group(3).text) {
		return false
	}
	flags := []string{strings.ToUpper(m.group(2).text), strings.ToUpper(m.group(4).text)}
	lifetimes := slices.DeleteFunc(flags, func(flag string) bool { return strings.HasPrefix(flag, "SEQ") })
	return len(lifetimes) == 1 && m.replace(m.start, m.end, lifetimes[0]+"_SEQUENTIAL")
}
