package untranslated

import (
	"slices"
	"testing"
)

func TestFind(t *testing.T) {
	for _, c := range []struct {
		output, input string
		want          []string
	}{
		{`a.yaml:1:1: 未知的键 "two words"；应为 title 或 goal`, "", nil},
		{"请运行 lockstep list；应为 drop reply\n  the quoted line\n  ^", "", nil},
		{"my own file：文件不存在", "run my own file", nil},
		{"my own file：文件不存在", "", []string{"my own file"}},
		{"a.yaml:1:1: nothing", "", []string{"a.yaml:1:1: nothing"}},
		{`unknown step "kill"（你是想写 crash 吗？）`, "", []string{"unknown", "unknown step"}},
		{"值无效；expected 整数", "", []string{"expected"}},
	} {
		if got := Find(c.output, c.input); !slices.Equal(got, c.want) {
			t.Errorf("Find(%q, %q) = %q, want %q", c.output, c.input, got, c.want)
		}
	}
}
