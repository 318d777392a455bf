package recap

import (
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// overrun describes the first acquire that lasted well beyond its timeout, and the reason. It returns "" if there is none.
func (r Run) overrun(waits []*status.Wait) string {
	t := r.cursor.Trace()
	hasAcquired := map[trace.Node]bool{}
	for _, w := range waits {
		timeout := timeoutOf(r.timeouts[t.Name(w.Client)], w.Lock, !hasAcquired[w.Client])
		hasAcquired[w.Client] = true
		slack := max(minWait, timeout/10) // giving up takes a last try and a cleanup
		if timeout == 0 || w.To.Sub(w.From) < timeout+slack {
			continue
		}
		key := "past.overrun.request"
		overdue := w.From.Add(timeout + slack/2)
		switch p := r.procAt(w.Client, overdue); {
		case p.Health == trace.Paused:
			key = "past.overrun.paused"
		case p.SeeksServer():
			key = "past.overrun.connection"
		}
		return text.T(key, "who", t.Name(w.Client), "timeout", story.Duration(timeout))
	}
	return ""
}

// timeoutOf returns the timeout of a call of acquire in a job with the given tasks. It returns 0 if the call has none, or if it
// could belong to tasks with different timeouts, because a trace does not say which task runs.
func timeoutOf(tasks []findings.AcquireTask, lock string, isFirstCall bool) time.Duration {
	if isFirstCall && len(tasks) > 0 && tasks[0].Lock == lock {
		return tasks[0].Timeout
	}
	var timeout time.Duration
	for _, task := range tasks {
		if task.Lock != lock {
			continue
		}
		differs := timeout != 0 && timeout != task.Timeout
		if task.Timeout == 0 || differs {
			return 0
		}
		timeout = task.Timeout
	}
	return timeout
}

// procAt returns the state of a client at a time.
func (r Run) procAt(client trace.Node, at trace.Time) trace.Proc {
	c := r.cursor.Trace().Cursor()
	for c.N() < c.Trace().Len() && c.At(c.N()).At <= at {
		c.Next()
	}
	return c.State().Procs[client]
}
