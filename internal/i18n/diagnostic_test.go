package i18n

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestDiagnostic(t *testing.T) {
	defer Use("zh")()
	for _, c := range []struct{ rule, english, want string }{
		{"positions and source lines are kept", "a b.yaml:9:5: unknown step \"kill\" (did you mean crash?)\n  - kill: no such file\n    ^",
			"a b.yaml:9:5: 未知的步骤 \"kill\"（你是想写 crash 吗？）\n  - kill: no such file\n    ^"},
		{"a list of names", `unknown client "x"; expected all, give up or c1`, `未知的客户端 "x"；应为 all、give up 或 c1`},
		{"a number is not split", `invalid value "0"; expected an integer from 1 to 20000, a list of names, or a mapping from names to jobs`,
			`值 "0" 无效；应为 1 到 20000 之间的整数、名称列表，或从名称到任务的映射`},
		{"advice is not part of a name", "cannot use 1 as the name argument of delete; call it with parentheses, as in f(…)",
			"不能把 1 用作 delete 的 name 参数；" + Area("recipe").T("argument.uncalled", "function", "f")},
		{"a library's error", "--save a/b: open a/b: permission denied", "--save a/b：无法打开 a/b：没有权限"},
		{"a server's words are kept", "creating /a: Not a read-only call", "创建 /a 时出错：Not a read-only call"},
		{"a quotation is kept", `unknown key "a list; no such file"`, `未知的键 "a list; no such file"`},
		{"a word of the user's is kept", "key: no such file", "key：文件不存在"},
		{"a name with a conjunction is kept", "this or that.yaml: no such file", "this or that.yaml：文件不存在"},
		{"code is kept", "change the line to: if x: a(); b()", Area("recipe").T("edit.replace", "code", "if x: a(); b()")},
		{"a value is kept", "acquire returned [1, 2]", "acquire 返回了 [1, 2]"},
		{"a position is not part of a subject", "a.star:2:9: max: string > int not implemented", "a.star:2:9: max：不支持比较 string > int"},
		{"a prefix is not a subject", "c1, at 0.000 s: a.star:2:9: index: substring not found", "c1，0.000 s 时：a.star:2:9: index：没有找到这个子串"},
		{"a verb is not part of a subject", `invalid value "x"; expected a duration from 0s to 1h`, `值 "x" 无效；应为 0s 到 1h 之间的时长`},
		{"a subject may be a phrase", "the table option ENGINE is unsupported in Lockstep; leave it out", "Lockstep 不支持表选项 ENGINE；请去掉它"},
		{"a colon in code is kept", "n ? 1 : 2 evaluates to 2", "n ? 1 : 2 的计算结果是 2"},
		{"a list inside a phrase", "invalid default a; expected one of b, c", "默认值 a 无效；应为 b, c 之一"},
		{"a list of quotations", `unknown service "x"; expected "a", "b", "c d" or "e"`, `未知的服务 "x"；应为 "a"、"b"、"c d" 或 "e"`},
		{"a user's sentence is kept", "write the report first, or stop: it is late", "write the report first, or stop: it is late"},
	} {
		if got := Diagnostic(c.english); got != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.rule, got, c.want)
		}
	}
}

func TestObservedTranslatesErrorsButNotValues(t *testing.T) {
	defer Use("zh")()
	for got, want := range map[any]string{
		14:                         "14",
		"not started":              "not started",
		"no client holds the lock": "没有客户端持有锁",
	} {
		if text := Observed(got); text != want {
			t.Errorf("Observed(%v) = %q, want %q", got, text, want)
		}
	}
}

// Each pattern is recognized by itself, and with advice after it. This fails if another pattern takes its place.
func TestEveryPatternIsRecognized(t *testing.T) {
	defer Use("zh")()
	const advice, translatedAdvice = "; use smaller parameters", "；请减小参数值"
	for _, p := range patternsOf("zh") {
		if p.isWeak() && p.head == "" || p.text == p.english {
			continue // it is recognized only by what it holds
		}
		var args []string
		for i, s := range p.slots {
			value := "V" + string(rune('a'+i))
			if s.typ == quotedSlot {
				value = `"` + value + `"`
			}
			args = append(args, s.name, value)
		}
		english, _ := Expand(p.english, args...)
		if got := translateLine(patternsOf("zh"), english); got == english {
			t.Errorf("%q is not translated", english)
		}
		endsInCode := len(p.slots) > 0 && p.slots[len(p.slots)-1].name == "code"
		if got := translateLine(patternsOf("zh"), english+advice); !endsInCode && !strings.HasSuffix(got, translatedAdvice) {
			t.Errorf("%q is translated as %q", english+advice, got)
		}
	}
}

func FuzzDiagnostic(f *testing.F) {
	f.Add(`a.yaml:1:1: unknown key "x" (did you mean y?)`)
	f.Add(`unexpected curly quote “ (U+201C); replace it with a straight quote (")`)
	f.Add(strings.Repeat("a list: a dict, a name or (", 70))
	f.Cleanup(Use("zh"))
	f.Fuzz(func(t *testing.T, english string) {
		got := Diagnostic(english)
		if strings.Count(got, "\n") != strings.Count(english, "\n") || utf8.ValidString(english) && !utf8.ValidString(got) {
			t.Errorf("Diagnostic(%q) = %q", english, got)
		}
	})
}
