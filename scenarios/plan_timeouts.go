package scenarios

import "lockstep/internal/analysis/findings"

// acquireTasks returns the "acquire" tasks of each client whose job has a timeout, in the order in which they are written.
func (p *Plan) acquireTasks() map[string][]findings.AcquireTask {
	all := map[string][]findings.AcquireTask{}
	hasTimeout := func(t *JobTask) bool { return t.Does == doAcquire && t.For > 0 }
	for _, name := range p.Processes {
		if job := p.Job(name); containsTask(job, hasTimeout) {
			all[name] = p.appendAcquireTasks(nil, job)
		}
	}
	return all
}

func (p *Plan) appendAcquireTasks(found []findings.AcquireTask, tasks []JobTask) []findings.AcquireTask {
	for _, t := range tasks {
		if t.Does == doAcquire {
			found = append(found, findings.AcquireTask{Lock: p.service().Path(t.Lock), Timeout: t.For})
		}
		found = p.appendAcquireTasks(found, t.Do)
		found = p.appendAcquireTasks(found, t.Else)
	}
	return found
}
