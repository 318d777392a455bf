package player

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// openSmall opens a lesson on its default view at 80x24.
func openSmall(t *testing.T, lesson string, params ...string) *driver {
	d := &driver{t: t, m: New(uitest.Record(t, lesson, params...), Options{NoQuiz: true, Look: uitest.TruncationLook()})}
	d.m.SetSize(80, 24)
	return d
}

func TestFirstLessonsOpenOnTopology(t *testing.T) {
	for _, lesson := range append(scenarios.Names()[:4], "crash-persistent", "crash-ephemeral") {
		d := openSmall(t, lesson).expect("╭ ZooKeeper", "requests ", "notifications ", "? help").expectAbsent("╭ queue")
		d.press("T").expect("╭ sequence diagram").press("T").expect("╭ ZooKeeper")
		d.press("tab").expect("╭ ZooKeeper", "╭ queue").press("esc").expectAbsent("╭ queue")
	}
}

// showsAbbreviated reports whether a picture has a name without its middle, as in a narrow box.
func showsAbbreviated(picture, name string) bool {
	abbreviations := regexp.MustCompile(`([\w/-]{3,})…([\w/-]{3,})`).FindAllStringSubmatch(picture, -1)
	return slices.ContainsFunc(abbreviations, func(m []string) bool { return strings.HasPrefix(name, m[1]) && strings.HasSuffix(name, m[2]) })
}

func TestTopologyShowsEverythingAt80x24(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		t.Run(lesson, func(t *testing.T) {
			d := openSmall(t, lesson)
			d.m.panes.setTopologyVisible(true)
			b := d.m.currentBranch()
			layout := scene.NewLayout(b.rec.Trace)
			for step := range b.steps.count() {
				b.seekStep(step)
				s, body := layout.At(b.cursor, b.step.From), uitest.Text(d.m.drawPane(d.m.layout()[0]))
				want := []string{s.Headline}
				for _, c := range s.Clients {
					want = append(want, c.Name)
				}
				for _, e := range s.Entries {
					switch {
					case d.m.panes.topology.IsOutline(b.rec): // each level of the path has its own line
						want = append(want, strings.Split(e.Name, "/")...)
					case !showsAbbreviated(body, e.Name):
						want = append(want, e.Name)
					}
				}
				servers := slices.DeleteFunc(s.Servers, func(s scene.Server) bool { return s.Resource })
				if len(servers) == 1 { // the frame's title stands for it
					want = append(want, s.Service)
				}
				for _, server := range servers {
					if len(servers) > 1 {
						want = append(want, server.Name)
					}
				}
				if s.Account != nil {
					want = append(want, "account")
				}
				for _, text := range want {
					if !strings.Contains(body, text) || strings.Contains(body, uitest.TruncationMark) {
						t.Fatalf("step %d is clipped or lacks %q:\n%s", step+1, text, body)
					}
				}
			}
		})
	}
}

func TestInFlightArrowsReachRecipients(t *testing.T) {
	d := openSmall(t, "herd").press("T")
	d.m.GoToStep(6)
	lines := strings.Split(d.screen(), "\n")
	var got []string
	for _, line := range lines {
		if before, _, ok := strings.Cut(line, "◁"); ok {
			x := len([]rune(before)) - 1
			got = append(got, string([]rune(lines[2])[x:x+2]))
		}
	}
	if strings.Join(got, " ") != "c2 c3 c4 c5 c1" {
		t.Errorf("arrows end at %q:\n%s", got, d.screen())
	}
}

func TestPickFaultTarget(t *testing.T) {
	d := openSmall(t, "queue")
	d.m.GoToStep(5)
	d.press("f").expect("[next]", "crash c1", "cut c1").expectAbsent("crash c2")
	d.press("right").expect("[c1]").selectMove("c crash c1").expect("Stop the process")
	d.press("left", "left").expect("[set-up]").press("left").expect("crash zk").press("2").expect("cut c2")
	d.click("○ c4").expect("[c4]").press("esc")
	d.click("ZooKeeper").expect("crash zk").press("esc")
	d.click("┃").expect("[c1]", "▸ x cut c1").press("esc")
	d.click("○ c3").press("x").expect("New branch: cut c3.", "c3 ─╱─ zk")

	d = openSmall(t, "herd", "n", "30").click("· c20").expect("No fault can be injected into c20")
	d.m.GoToStep(5)
	d.click("○ c20").press("c").expect("New branch: crash c20.", "✗ c20")
}

func TestEveryFaultHasKeyAndDescription(t *testing.T) {
	for _, word := range fault.Words() {
		kind, _ := fault.Parse(word)
		if text := scene.DescribeFault(fault.Fault{Kind: kind, By: 1}); kind.Spec().Key == "" || !strings.HasSuffix(text, ".") {
			t.Errorf("%s: key %q, description %q", word, kind.Spec().Key, text)
		}
	}
}

// BenchmarkTopology measures the time from key to frame with 100 clients, stepping through the whole run.
// It also reports the median time of the slowest step.
func BenchmarkTopology(b *testing.B) {
	for _, lesson := range []string{"herd", "queue"} {
		rec := uitest.Record(b, lesson, "n", "100")
		steps := len(rec.Steps()) - 1
		keys := strings.Fields(strings.Repeat("right ", steps) + strings.Repeat("left ", steps))
		b.Run(lesson, func(b *testing.B) {
			m := New(rec, Options{NoQuiz: true, Look: uitest.ColourLook(look.BlackBackground)})
			m.SetSize(140, 45)
			times := map[int][]time.Duration{}
			for i := 0; b.Loop(); i = (i + 1) % len(keys) {
				start := time.Now()
				m.Update(uitest.Key(keys[i]))
				m.View()
				times[i] = append(times[i], time.Since(start))
			}
			var slowest time.Duration
			for _, samples := range times {
				slices.Sort(samples)
				slowest = max(slowest, samples[len(samples)/2])
			}
			b.ReportMetric(slowest.Seconds()*1e3, "ms/slowest-step")
		})
	}
}

func TestLessonsOpenOnTheTopology(t *testing.T) {
	for _, lesson := range []string{"herd", "second-try", "redis-failover"} {
		if !New(uitest.Record(t, lesson), Options{}).panes.topologyVisible() {
			t.Errorf("%s opens on the sequence diagram", lesson)
		}
	}
}

func TestOnlyCounterexamplesOpenOnTheSequenceDiagram(t *testing.T) {
	own := *uitest.Record(t, "herd")
	plan := *own.Plan
	own.Plan, plan.Scenario = &plan, &scenarios.Scenario{}
	if !New(&own, Options{}).panes.topologyVisible() {
		t.Error("a user's scenario opens on the sequence diagram")
	}
	plan.Script = append(slices.Clip(plan.Script), scenarios.ScriptStep{Kind: scenarios.Take})
	if New(&own, Options{}).panes.topologyVisible() {
		t.Error("a scenario that orders its messages opens on the topology")
	}
}

func TestPictureNamesEachClientsServer(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true}, "servers", "3", "n", "3")
	d.m.SetSize(80, 24)
	if !d.m.panes.topologyVisible() {
		d.press("T")
	}
	d.press("n", "right", "right").expect("on zk1", "on zk2", "on ★zk3")
	d.m.SetSize(60, 18)
	d.expect("c1@zk1", "c2@zk2", "c3@zk3")

	openPicture(t, "queue", 5).expectAbsent("on zk", "@zk")
}
