package cells

import (
	"regexp"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/text/termtext"
)

var strandedPunctuation = regexp.MustCompile(`(?m)[（“《「] *$|^ *[）”》」，。、；：！？]`)

func TestPunctuationStaysWithItsText(t *testing.T) {
	for _, text := range []string{
		"会话过期（session expiry）之后，锁（临时节点）被删除。",
		"等待（2 个 tick）、重试（-1）；路径（/lock/lock-0000000001），结束！",
		"5 个客户端：唤醒   10 次（   6 次无效），请求    30 次",
		"锁（ lock ） ，按“ Enter ”键（“确认”）。",
		"监听（" + bold + "watch" + termtext.Reset + "）。见《" + bold + "羊群效应" + termtext.Reset + "》：一次性。",
		"abcdefghijklmnop（qrstuvwxyz0123456789）。",
	} {
		for w := 12; w < 50; w++ {
			for _, lines := range [][]string{Wrap(text, w), Split(text, w), Segments(text)} {
				if got := ansi.Strip(strings.Join(lines, "\n")); strandedPunctuation.MatchString(got) {
					t.Fatalf("in %d cells:\n%s", w, got)
				}
			}
		}
	}
}
