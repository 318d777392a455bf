package catalog

import "slices"

// A LearningPath is a selection of lessons for one audience.
type LearningPath struct {
	Title   string
	For     string // the audience, as a clause that follows "if"
	Lessons []string
	// Activities lists the other items on the path by their keys in progress files; see [TaskKey].
	Activities []string
}

// LearningPaths lists the built-in learning paths. The durations in their titles allow three minutes per lesson. Progress files
// refer to a path by its position, so add new paths at the end.
//
//i18n:ignore stored text, which display.txt translates
var LearningPaths = []LearningPath{
	{Title: "One hour", For: "you are new to distributed locks", Lessons: []string{"herd", "queue", "crash-persistent", "crash-ephemeral", "session-expiry", "gc-pause",
		"failure-detector", "missed-change", "election", "kinds", "predecessor-died", "read-write", "leader-failover", "minority",
		"stale-read", "redis-lock", "redis-failover", "redlock", "table", "table-connection", "failover"}},
	{Title: "Twenty minutes", For: "you run a lock in production", Lessons: []string{"session-expiry", "former-session", "gc-pause", "second-try",
		"leader-failover", "redis-failover", "failover"}},
	{Title: "Hands-on", For: "you learn by typing commands",
		Activities: slices.Concat(progressKeys(taskOrder, TaskKey), []string{SandboxKey}, progressKeys(challengeOrder, ChallengeKey))},
}

// SandboxKey identifies the shell without a task in learning paths and progress files.
const SandboxKey = "shell:sandbox"

// TaskKey identifies a built-in task in learning paths and progress files. No lesson's name contains a colon.
func TaskKey(name string) string { return "task:" + name }

func progressKeys(names []string, key func(string) string) (keys []string) {
	for _, name := range names {
		keys = append(keys, key(name))
	}
	return keys
}

// Items returns the path's lessons, followed by its activities.
func (p *LearningPath) Items() []string { return slices.Concat(p.Lessons, p.Activities) }

// After returns the lesson that follows the given one on the path. It returns "" if the given lesson is the last or is
// not on the path.
func (p *LearningPath) After(lesson string) string {
	if i := slices.Index(p.Lessons, lesson) + 1; i > 0 && i < len(p.Lessons) {
		return p.Lessons[i]
	}
	return ""
}
