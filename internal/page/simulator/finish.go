package simulator

import "context"

// finish plays r out. Its response is that of an "open" request for the summary of the resulting run.
func (s *Simulator) finish(ctx context.Context, r *run) (any, error) {
	rec, err := r.Branch(ctx, r.FinishMove(), func(events int) {
		s.progress(events)
		if s.FinishProgress != nil {
			s.FinishProgress(events)
		}
	})
	if err != nil {
		return nil, err
	}
	link, err := rec.Link(0)
	if err != nil {
		return nil, err
	}
	return s.cache(&run{link, rec, len(rec.Steps()) + 1}).open(ctx, s.progress)
}
