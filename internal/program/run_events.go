package program

import "time"

type event = func()

// post queues f for the run's goroutine. It reports whether the run is still in progress.
func (r *run) post(f func()) bool {
	select {
	case <-r.done:
		return false
	default:
	}
	select {
	case r.events <- f:
		return true
	case <-r.done:
		return false
	}
}

// wait handles events until the condition holds or the run is over.
func (r *run) wait(until func() bool) {
	for pause := r.grace; ; {
		for n := len(r.events); n > 0 && !r.over(); n-- {
			(<-r.events)()
		}
		r.serveBackground()
		r.observeExits()
		r.observeTick()
		for r.seen.NeedsSurvey() && !r.surveying && !r.over() {
			r.survey(r.clients[0], 0)
		}
		if r.over() || until() {
			return
		}
		select {
		case f := <-r.events:
			f()
			pause = r.grace
		case <-time.After(pause):
			pause = tick
		}
	}
}
