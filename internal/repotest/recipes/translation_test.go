package recipes

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/i18n"
)

// The mistakes that learners commonly make are explained in Chinese. This also keeps the patterns in diagnostic.txt in
// step with the interpreter's wording.
func TestDiagnosticsAreTranslated(t *testing.T) {
	defer i18n.Use("zh")()
	english := regexp.MustCompile(`\b(the|has|no|use|of|expected|unexpected|undefined|argument|mean|error|invalid|cannot|got|line)\b`)
	for _, code := range []string{
		"x x", "x = ", "if True", "if x = 1: pass", "pass\n      pass", "x = (1", "x = 'a", "x = 1)", "x = 1！", "x = “a”", "x = !1", "break",
		"if True:\n        pass\n      pass", "x", "creat('a')", "my.name = 1", "self.x", "x = x",
		"create('a')", "delete()", "delete(1)", "delete('a', 1, 2)", "delete('a', v = 1)", "wait()", "wait('a')", "pause('a')", "release()",
		"release(1, 2)", "len()", "catch('Nope', children)", "get('a', watch = 1)", "acquire(my)", "my.name()",
		"import time", "time.sleep(2 ** 3)", "x = f'{my.name}'", "x = None is None", "global x", "try: pass", "x = []; x.sort()", "'%010d' % 1",
		"children()[0]", "[1][2]", "{}[1]", "1 + 'a'", "1 < None", "min([])", "int('a')", "exists('a').version", "'a'.nope()", "a, b = None",
		"a, b = [1]", "[].index(1)", "1 // 0", "'%s %s' % (1,)", "for x in None: pass", "get('a')[2]", "return 1", "while True: pass",
	} {
		got := runRecipe(t, "def release(my):\n    pass\ndef acquire(my):\n    "+code, "start: c1, wait: 1s")
		first, _, _ := strings.Cut(got, "\n")
		_, message, _ := strings.Cut(i18n.Diagnostic(first), "test.yaml:")
		if message == "" || english.MatchString(message) || i18n.Diagnostic(first) == first {
			t.Errorf("%s: got %q, translated as %q", code, first, message)
		}
	}
}
