package scenarios

import (
	"sync"

	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n/search"
)

var (
	indexOnce sync.Once
	index     *search.Index
)

// SearchIndex returns the index behind "lockstep list --find", which it builds on first use. It begins with the lessons in
// the order of [Names].
func SearchIndex() *search.Index {
	indexOnce.Do(func() {
		var err error
		if index, err = newSearchIndex(); err != nil {
			panic(err) // the files are embedded, and tests parse all of them
		}
	})
	return index
}

func newSearchIndex() (*search.Index, error) {
	var lessons []catalog.Lesson
	for _, name := range lessonOrder {
		s, err := Lesson(name)
		if err != nil {
			return nil, err
		}
		p, err := s.Bind(nil)
		if err != nil {
			return nil, err
		}
		d := catalog.Description{Name: name, Chapter: s.Chapter, Title: s.Title, Goal: s.Goal, Text: s.Text, Tags: s.Tags, Questions: s.Questions}
		lessons = append(lessons, catalog.Lesson{Description: d, Service: p.service()})
	}
	return catalog.NewIndex(lessons)
}
