package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"lockstep/internal/i18n"
)

// This file chooses the display language. It is not in package i18n, to keep the tables of golang.org/x/text out of
// the browser simulator.

// ParseLanguage returns the available language that a tag or locale name selects, such as "zh" for "zh_CN.UTF-8".
func ParseLanguage(name string) (string, error) {
	available := i18n.Languages()
	if slices.Contains(available, name) {
		return name, nil
	}
	if wanted, err := language.Parse(name[:strings.IndexAny(name+".", ".@")]); err == nil {
		// A parent tag uses the same script: the parent of zh-CN is zh, but that of zh-TW is zh-Hant.
		for ; !wanted.IsRoot(); wanted = wanted.Parent() {
			if slices.Contains(available, wanted.String()) {
				return wanted.String(), nil
			}
		}
	}
	for i, tag := range available {
		available[i] += " (" + i18n.LanguageName(tag) + ")"
	}
	return "", fmt.Errorf("unknown language %q; the available languages are %s", name, strings.Join(available, ", "))
}

// SystemLanguage returns the language of the POSIX locale or, if none is set, the display language of Windows. It returns English
// if that language is not available, or if the locale's encoding is not UTF-8.
func SystemLanguage(getenv func(string) string) string { return choose(getenv, displayLanguage()) }

func choose(getenv func(string) string, display string) string {
	name := cmp.Or(getenv("LC_ALL"), getenv("LC_MESSAGES"), getenv("LANG"), display, "C")
	name, encoding, explicit := strings.Cut(name, ".")
	isUTF8 := !explicit || strings.HasPrefix(strings.ToLower(strings.ReplaceAll(encoding, "-", "")), "utf8")
	if name == "C" || !isUTF8 {
		return i18n.SourceLanguage
	}
	tag, _ := ParseLanguage(name)
	return cmp.Or(tag, i18n.SourceLanguage)
}
