package main

import "golang.org/x/sys/windows"

// displayLanguage returns the tag of the user's Windows display language, such as "zh-CN", or "" if it is unknown.
func displayLanguage() string {
	tags, err := windows.GetUserPreferredUILanguages(windows.MUI_LANGUAGE_NAME)
	if err != nil || len(tags) == 0 {
		return ""
	}
	return tags[0]
}
