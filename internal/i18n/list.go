package i18n

import "strings"

var commonText = Area("common")

// Display holds the messages that several packages use to present stored data.
var Display = Area("display")

// List joins names as in "c2, c3 and c4". Names after the eighth are only counted.
func List(names []string) string {
	const maxNames = 8
	if len(names) <= maxNames {
		return ListAll(names)
	}
	first := strings.Join(names[:maxNames], commonText.T("list.separator"))
	return commonText.N("list.more", len(names)-maxNames, "first", first)
}

// ListAll is like [List], but omits no name.
func ListAll(names []string) string {
	switch n := len(names); n {
	case 0:
		return commonText.T("list.none")
	case 1:
		return names[0]
	default:
		first := strings.Join(names[:n-1], commonText.T("list.separator"))
		return commonText.T("list.and", "first", first, "last", names[n-1])
	}
}
