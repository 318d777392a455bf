package coursemap

import (
	"context"
	"slices"
	"strconv"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
)

// The pictures of the pages come from runs of lessons. A page does without one that cannot be made.

// record runs a lesson that has a question. It returns nil if that fails. clients is 0 for the lesson's own number.
func record(name string, clients int) *scenarios.Recording {
	lesson, err := scenarios.Lesson(name)
	if err != nil {
		return nil
	}
	values := map[string]string{}
	if clients > 0 && lesson.HasClientCount() {
		values["n"] = strconv.Itoa(clients)
	}
	plan, err := lesson.Bind(values)
	if err != nil {
		return nil
	}
	rec, err := scenarios.Record(context.Background(), plan, 0, nil, nil)
	if err != nil || len(rec.Questions) == 0 {
		return nil
	}
	return rec
}

// A release is the moment at which a lesson's first release has notified the waiters.
type release struct {
	scene *scene.Scene
	woken int
}

// releases returns the releases of the herd and the queue, by lesson.
var releases = i18n.Cached(func() map[string]*release {
	herd := make(chan *release) // the program's first frame waits for both runs
	go func() { herd <- firstRelease("herd") }()
	queue := firstRelease("queue")
	return map[string]*release{"herd": <-herd, "queue": queue}
})

func firstRelease(lesson string) *release {
	const clients = 4 // with fewer, there is no herd to see
	rec := record(lesson, clients)
	if rec == nil {
		return nil
	}
	answered := slices.IndexFunc(rec.Steps(), func(s scenarios.Step) bool { return len(s.Answers) > 0 })
	if answered < 0 {
		return nil
	}
	before, after := rec.Questions[0].Event, rec.Steps()[answered].End
	cursor := rec.Trace.Cursor()
	cursor.Seek(after)
	cost := scene.ReleaseCost(cursor)
	cursor.Seek(scene.AllNotified(rec.Trace, before, after))
	r := &release{scene: scene.NewLayout(rec.Trace).WithCost().At(cursor, before)}
	r.scene.ShowRelease(cost)
	for i, c := range r.scene.Clients {
		if c.Notified {
			r.woken++
		} else if c.State == scene.Active { // the server has deleted its znode, and only the reply is outstanding
			r.scene.Clients[i].Label = messages.T("course.picture.released")
			r.scene.Clients[i].Brief = r.scene.Clients[i].Label
		}
	}
	withoutKinds(r.scene)
	return r
}

// withoutKinds removes labels such as "ephemeral", which the course may not have introduced yet.
func withoutKinds(s *scene.Scene) {
	for i, e := range s.Entries {
		if !e.Missing {
			s.Entries[i].Label = ""
		}
	}
}

// chapterScenes returns a cache of the chapters' pictures.
var chapterScenes = i18n.Cached(func() map[*course.Chapter]*scene.Scene { return map[*course.Chapter]*scene.Scene{} })

// chapterScene returns the situation in which the chapter's lesson asks its first question, or nil. It gives no answer away.
func chapterScene(c *course.Chapter) *scene.Scene {
	const clients = 3
	if s, ok := chapterScenes()[c]; ok {
		return s
	}
	rec := record(c.Picture, clients)
	if rec == nil {
		return nil
	}
	cursor := rec.Trace.Cursor()
	cursor.Seek(rec.Questions[0].Event)
	s := scene.NewLayout(rec.Trace).At(cursor, cursor.N())
	s.HideTimers()
	withoutKinds(s)
	chapterScenes()[c] = s
	return s
}
