package catalog

import (
	"embed"
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/text/mistake"
)

//go:embed tasks/*.yaml
var taskFS embed.FS

// taskOrder omits "queue", which is released but teaches the lock without its recheck.
var taskOrder = []string{"tree", "ephemeral", "watch", "version", "lock", "herd", "queue-recheck", "fencing"}

// TaskNames returns the names of the built-in tasks in teaching order.
func TaskNames() []string { return slices.Clone(taskOrder) }

// ReadTask returns the file of a built-in task, which package scenarios parses.
func ReadTask(name string) (file string, src []byte, err error) {
	file = "tasks/" + name + ".yaml"
	if src, err = taskFS.ReadFile(file); err != nil {
		return "", nil, fmt.Errorf("unknown task %q%s; the tasks are %s", name,
			mistake.DidYouMean(mistake.Nearest(name, taskOrder)), strings.Join(taskOrder, ", "))
	}
	return file, src, nil
}
