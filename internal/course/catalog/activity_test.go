package catalog_test

import (
	"slices"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/scenarios"
)

// The catalog reads a task's description without the parser of package scenarios.
func TestTaskIsListedAsItIsParsed(t *testing.T) {
	for _, name := range append(catalog.TaskNames(), "queue") {
		a, err := catalog.TaskActivity(name)
		if err != nil {
			t.Fatal(err)
		}
		task, err := scenarios.FindTask(t.Context(), name)
		if err != nil {
			t.Fatal(err)
		}
		if a.Title != task.Title || a.Goal != task.Goal || a.Text != task.Text || !slices.Equal(a.Tags, task.Tags) {
			t.Errorf("%s is listed as %+v, but parsed as %+v", name, a.Description, task)
		}
	}
}
