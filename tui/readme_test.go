package tui

import (
	"cmp"
	"fmt"
	"html"
	"image/color"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/compare"
)

// A readmePicture is a screen of the command that precedes it in the READMEs.
type readmePicture struct {
	name, command string
	window        [2]int
	keys          []string
	want          string // on the screen, in any language
	open          func(*testing.T, Options) *App
}

// The windows of the pictures are as narrow as their screens allow, so that a page need not shrink them.
var (
	readmeWindow          = [2]int{88, 26}
	readmeCodeWindow      = [2]int{100, 38}
	readmeLifelinesWindow = [2]int{88, 30}
)

var readmePictures = []readmePicture{
	{"terminal", "lockstep play queue", readmeCodeWindow, rightKeys(5), "lock-4", openLessonApp("queue")},
	{"herd-vs-queue", "lockstep compare herd queue --tui", readmeWindow, rightKeys(1), "◆ c5", openHerdAndQueue(nil)},
	{"releases", "lockstep compare herd queue --tui --set n=100", readmeWindow, []string{"G"}, "23.0", openHerdAndQueue(map[string]string{"n": "100"})},
	{"lifelines", "lockstep play crash-ephemeral", readmeLifelinesWindow, rightKeys(2), "♥", openLessonApp("crash-ephemeral")},
	{"failover", "lockstep play failover", readmeWindow, rightKeys(6), "● c2", openLessonApp("failover")},
}

func openLessonApp(lesson string) func(*testing.T, Options) *App {
	return func(t *testing.T, opts Options) *App { return Play(t.Context(), lessonPlan(t, lesson), "", opts) }
}

func openHerdAndQueue(values map[string]string) func(*testing.T, Options) *App {
	return func(t *testing.T, opts Options) *App {
		var plans []*scenarios.Plan
		var entrants []chart.Entrant
		for _, lesson := range []string{"herd", "queue"} {
			plan, err := lessonPlan(t, lesson).Scenario.Bind(values)
			if err != nil {
				t.Fatal(err)
			}
			plans = append(plans, plan)
			entrants = append(entrants, compare.Simulated(lesson, plan.Scenario, values, 1))
		}
		return Compare(t.Context(), plans[0], plans[1], entrants, nil, opts)
	}
}

// Each README shows its pictures in its own language. make generate rewrites them.
func TestReadmeScreenIsUpToDate(t *testing.T) {
	for language, suffix := range map[string]string{"en": "", "zh": ".zh-CN"} {
		for _, p := range readmePictures {
			t.Run(language+"/"+p.name, func(t *testing.T) {
				defer i18n.Use(language)()
				w, h := p.window[0], p.window[1]
				app := p.open(t, Options{Seed: 1, NoQuiz: true, Look: uitest.ColourLook(look.BlackBackground)})
				launch := func(_ *testing.T, d *driver) { d.App = app }
				(&capture{title: p.name, w: w, h: h, start: launch, keys: p.keys, want: []string{p.want}}).screen(t)
				file := "docs/" + p.name + suffix + ".svg"
				checkGolden(t, "../"+file, []byte(screenSVG(t, app.View().Content, w, h)))
				checkFollowsCommand(t, "../README"+suffix+".md", file, p.command)
			})
		}
	}
}

// A storyboard checks the layout of each of its screens.
func TestReadmeExamplesFillLargeWindows(t *testing.T) {
	tier.Slow(t)
	for _, p := range readmePictures {
		for _, window := range [][2]int{tier.MediumWindow, tier.LargeWindow, {200, 50}} {
			t.Run(fmt.Sprint(p.name, "/", window[0]), func(t *testing.T) {
				d := startSmall(t, p.open(t, freshHome(t)))
				d.send(size(window[0], window[1]))
				if !strings.Contains(d.storyboard(), p.want) {
					t.Errorf("no screen has %q", p.want)
				}
			})
		}
	}
}

// checkFollowsCommand checks that the paragraph above a picture ends with a command.
func checkFollowsCommand(t *testing.T, readme, picture, command string) {
	text, err := os.ReadFile(readme)
	if err != nil {
		t.Fatal(err)
	}
	pattern := regexp.QuoteMeta(command) + `\S*\s+!\[.*\]\(` + regexp.QuoteMeta(picture) + `\)`
	if !regexp.MustCompile(pattern).Match(text) {
		t.Errorf("%s does not show %s below %q", readme, picture, command)
	}
}

// A pen holds the attributes that a terminal's escape sequences have set.
type pen struct {
	foreground, background string
	bold, reverse          bool
}

var styleSequence = regexp.MustCompile(`\x1b\[([0-9;]*)m`)

func hexColour(c color.Color) string {
	r, g, b, _ := c.RGBA()
	return fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
}

// apply changes the pen as the parameters of a sequence say.
func (p *pen) apply(t *testing.T, parameters string) {
	for codes := strings.Split(parameters, ";"); len(codes) > 0; codes = codes[1:] {
		switch codes[0] {
		case "", "0":
			*p = pen{}
		case "1":
			p.bold = true
		case "7":
			p.reverse = true
		case "38", "48": // followed by 5 and one of 256 colors
			n, _ := strconv.Atoi(codes[2])
			*map[string]*string{"38": &p.foreground, "48": &p.background}[codes[0]] = hexColour(ansi.IndexedColor(n))
			codes = codes[2:]
		default:
			t.Fatalf("the picture cannot draw the style %s", parameters)
		}
	}
}

// screenSVG draws a view of w by h cells. Each character has its own position, so that any monospace font keeps the grid.
func screenSVG(t *testing.T, view string, w, h int) string {
	const cellWidth, cellHeight, baseline, margin = 9, 18, 14, 12
	const black, white = "#000000", "#e4e4e4"
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-size="15" `+
		`font-family="'DejaVu Sans Mono', Menlo, Consolas, monospace">`+"\n", w*cellWidth+2*margin, h*cellHeight+2*margin)
	fmt.Fprintf(&b, `<rect width="100%%" height="100%%" rx="8" fill="%s"/>`+"\n", black)
	for row, line := range strings.Split(view, "\n") {
		var p pen
		x, y := margin, margin+row*cellHeight
		styles := styleSequence.FindAllStringSubmatch(line, -1)
		for i, text := range styleSequence.Split(line, -1) {
			ink, ground := cmp.Or(p.foreground, white), cmp.Or(p.background, black)
			if p.reverse {
				ink, ground = ground, ink
			}
			if ground != black && text != "" {
				fmt.Fprintf(&b, `<rect x="%d" y="%d" width="%d" height="%d" fill="%s"/>`+"\n", x, y, look.Width(text)*cellWidth, cellHeight, ground)
			}
			var positions []string
			for _, r := range text {
				if r != ' ' {
					positions = append(positions, strconv.Itoa(x))
				}
				x += look.Width(string(r)) * cellWidth
			}
			if positions != nil {
				weight := map[bool]string{true: ` font-weight="bold"`}[p.bold]
				fmt.Fprintf(&b, `<text x="%s" y="%d" fill="%s"%s>%s</text>`+"\n", strings.Join(positions, " "), y+baseline, ink, weight,
					html.EscapeString(strings.ReplaceAll(text, " ", "")))
			}
			if i < len(styles) {
				p.apply(t, styles[i][1])
			}
		}
	}
	return b.String() + "</svg>\n"
}
