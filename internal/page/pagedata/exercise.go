package pagedata

import (
	"fmt"
	"hash/crc32"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
)

// An Exercise is the task of fixing a run's lock. Its texts can contain code spans in backticks.
type Exercise struct {
	Task        string   `json:"task"`
	Hints       []string `json:"hints,omitempty"`
	HasSolution bool     `json:"hasSolution,omitempty"`
	Blank       bool     `json:"blank,omitempty"` // the answer starts from an empty file
}

// NewExercise returns the exercise of a run, or nil if it has none.
func NewExercise(run *walkthrough.End) *Exercise {
	if !run.NeedsFix() {
		return nil
	}
	return &Exercise{i18n.Text(run.Plan.Exercise.Ask), run.Hints(), run.HasSolution(), run.Plan.Exercise.Blank}
}

// A FinaleExercise names an exercise whose answer the finale can play.
type FinaleExercise struct {
	Lesson  string `json:"lesson"`
	Title   string `json:"title"`
	Edition int    `json:"edition"`
	Starter string `json:"starter"` // the [Checksum] of the code that it starts with, which is not the learner's work
}

// FinaleExercises describes [course.FinaleExercises].
func FinaleExercises() (all []FinaleExercise, err error) {
	for _, it := range course.FinaleExercises() {
		lesson, err := scenarios.Lesson(it.Name)
		if err != nil {
			return nil, err
		}
		plan, err := lesson.Bind(nil)
		if err != nil {
			return nil, err
		}
		starter, _ := i18n.TranslateRecipe(plan.Starter())
		all = append(all, FinaleExercise{it.Name, it.Title(), scenarios.LatestEdition(it.Name), Checksum(starter)})
	}
	return all, nil
}

// Checksum returns the CRC-32 of a text, as js/checksum.js does in a page.
func Checksum(text string) string { return fmt.Sprintf("%x", crc32.ChecksumIEEE([]byte(text))) }
