package course

import (
	"lockstep/internal/course/catalog"
	"lockstep/scenarios"
)

// unlisted holds the released activities that have been replaced. The library lists one only for a user who has progress
// in it.
var unlisted = []struct {
	name, replacement string
	describe          func(name string) (catalog.Activity, error)
}{
	{"queue", catalog.TaskKey("queue-recheck"), catalog.TaskActivity},
	{"go-zookeeper", catalog.ChallengeKey("orphan"), catalog.ChallengeActivity},
}

// A LibraryActivity is a task, the sandbox or a challenge.
type LibraryActivity struct {
	catalog.Activity
	Unlisted bool // shown only to a user who has progress in it
}

// About returns the description in the form in which lists take a lesson. The scenario cannot be run.
func (a LibraryActivity) About() *scenarios.Scenario {
	return &scenarios.Scenario{File: a.Name, Chapter: a.Chapter, Title: a.Title, Goal: a.Goal, Tags: a.Tags, Text: a.Text}
}

// Activities is like [catalog.Activities], but each replacement is followed by the activity that it replaced.
func Activities() (all []LibraryActivity, err error) {
	listed, err := catalog.Activities()
	if err != nil {
		return nil, err
	}
	for _, a := range listed {
		all = append(all, LibraryActivity{Activity: a})
		for _, u := range unlisted {
			if u.replacement != a.Key {
				continue
			}
			old, err := u.describe(u.name)
			if err != nil {
				return nil, err
			}
			old.Tags = nil // the search does not find it
			all = append(all, LibraryActivity{old, true})
		}
	}
	return all, nil
}
