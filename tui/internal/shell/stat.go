package shell

import (
	"regexp"
	"slices"

	"lockstep/internal/presentation/look"
)

// statField matches a line of a stat as zkCli prints it, which is the same in every language.
var statField = regexp.MustCompile(`^([cmp]Zxid|[cm]time|cversion|dataVersion|aclVersion|ephemeralOwner|dataLength|numChildren) = [ -~]{1,32}$`)

// printStatField adds a field to the stat with which the output ends, or else starts one.
func (m *Model) printStatField(field string) {
	if n := len(m.output); n == 0 || m.output[n-1].fields == nil {
		m.output = append(m.output, paragraph{})
	}
	stat := &m.output[len(m.output)-1]
	stat.fields = append(stat.fields, field)
}

// fieldRows gives each field a row, as zkCli does. If they would push their command out of h rows, it puts as many as fit in each
// row of w cells.
func fieldRows(fields []string, w, h int) (rows []string) {
	const separator = "   "
	const otherRows = 4 // the command, the znode's data, the effect and a hint
	if len(fields)+otherRows <= h {
		return slices.Clone(fields)
	}
	for _, field := range fields {
		if last := len(rows) - 1; last >= 0 && look.Width(rows[last]+separator+field) <= w {
			rows[last] += separator + field
		} else {
			rows = append(rows, field)
		}
	}
	return rows
}
