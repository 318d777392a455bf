package i18n

import "strings"

var common = Area("common")

// Display holds the messages that several packages use to present stored data.
var Display = Area("display")

// List joins names as in "c2, c3 and c4". Names after the eighth are only counted.
func List(names []string) string {
	const most = 8
	separator := common.T("list.separator")
	switch n := len(names); {
	case n == 0:
		return common.T("list.none")
	case n == 1:
		return names[0]
	case n > most:
		return common.N("list.more", n-most, "first", strings.Join(names[:most], separator))
	default:
		return common.T("list.and", "first", strings.Join(names[:n-1], separator), "last", names[n-1])
	}
}
