package page_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// findOverlaps is a function that visits the given number of steps, and describes each pair of labels that overlap. The
// box of a text includes blank space above and below its letters, which neighboring lines may share.
const findOverlaps = `steps => {
	const found = [];
	for (let step = 0; step < steps; step++) {
		go(step);
		const labels = [...document.querySelectorAll("#topology .scene text")].map(element => {
			const { left, right, top, bottom, height } = element.getBoundingClientRect();
			return { text: element.textContent, left, right, top: top + height / 10, bottom: bottom - height / 10 };
		}).filter(label => label.left < label.right);
		if (labels.length < 2) found.push("step " + (step + 1) + " shows no labels");
		labels.forEach((a, i) => {
			for (const b of labels.slice(0, i)) {
				if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) {
					found.push("step " + (step + 1) + ": " + JSON.stringify([a.text, b.text]));
				}
			}
		});
	}
	return found;
}`

// isInCourse reports whether an item of the course shows a lesson or its exercise.
func isInCourse(lesson string) bool {
	return slices.ContainsFunc(course.Items(), func(it *course.Item) bool {
		return it.Name == lesson && (it.Kind == course.Watch || it.IsExercise())
	})
}

// sampledLessons returns the lessons of the course, and a sample of n others.
func sampledLessons(t testing.TB, n int, key string) []string {
	var inCourse, others []string
	for _, lesson := range scenarios.Names() {
		if isInCourse(lesson) {
			inCourse = append(inCourse, lesson)
		} else {
			others = append(others, lesson)
		}
	}
	return append(inCourse, tier.Sample(t, n, others, key)...)
}

func TestLabelsDoNotOverlap(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	screens := []struct{ width, height, picture int64 }{{1280, 800, svg.Wide}, {390, 844, svg.Narrow}}
	for _, lesson := range sampledLessons(t, 5, "labels") {
		rec := uitest.Record(t, lesson)
		b.open(rec)
		tried := screens
		if !isInCourse(lesson) {
			tried = tier.Sample(t, 1, screens, lesson)
		}
		for _, screen := range tried {
			b.do(chromedp.EmulateViewport(screen.width, screen.height))
			b.await(fmt.Sprintf(`go(0), (document.querySelector("#topology .scene").viewBox.baseVal.width >= %d) === %t`, svg.Wide, screen.picture == svg.Wide))
			for _, overlap := range run(b, chromedp.Evaluate[[]string](fmt.Sprintf("(%s)(%d)", findOverlaps, len(rec.Steps())))) {
				t.Errorf("%s at %d×%d, %s", lesson, screen.width, screen.height, overlap)
			}
		}
	}
}
