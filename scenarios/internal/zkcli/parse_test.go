package zkcli

import (
	"strings"
	"testing"
	"unicode/utf8"

	"lockstep/zk"
)

func TestRedact(t *testing.T) {
	for line, want := range map[string]string{
		"addauth digest lena:plum42":                       "addauth digest lena:***",
		`c2: addauth digest "lena:plum 42"`:                `c2: addauth digest "lena:***`,
		"addauth digest plum42":                            "addauth digest ***",
		"addAuth lena:plum42":                              "addAuth lena:***",
		"adauth digest lena:plum42":                        "adauth digest lena:***",
		"setAcl /a auth:lena:plum42:cdrwa":                 "setAcl /a auth:lena:***:cdrwa",
		"setAcl /a auth:lena:plum:42:r -s":                 "setAcl /a auth:lena:***:r -s",
		"setAcl /a auth:lena:plum42":                       "setAcl /a auth:lena:***",
		"setAcl /a auth:lena:plum42:r,world:anyone:r":      "setAcl /a auth:lena:***:r,world:anyone:r",
		"create /a x digest:lena:AbC=:r,auth:bo:plum42:cd": "create /a x digest:lena:***:r,auth:bo:***:cd",
		"setAcl /a auth::cdrwa":                            "setAcl /a auth::cdrwa",
		"create /digest value":                             "create /digest value",
	} {
		if got := Redact(line); got != want {
			t.Errorf("Redact(%q) = %q, want %q", line, got, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, line := range []string{`create -es /a "b c" world:anyone:r`, "set -v=1 -- /a/../b -5", `ls -sw '/城市`, "create -t"} {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		words := Split(line)
		for _, word := range words {
			if !strings.Contains(line, word) {
				t.Errorf("the word %q is not in the line", word)
			}
			if utf8.ValidString(word) && (checkPath(word) == nil) != zk.ValidPath(word) {
				t.Errorf("checkPath(%q) = %v, which disagrees with zk.ValidPath", word, checkPath(word))
			}
		}
		for _, c := range commands {
			a, _ := c.options.parse(words)
			for option := range a.options {
				if !c.options.has(option) {
					t.Errorf("%s accepted the option %q", c.name, option)
				}
			}
		}
	})
}
