package player

import "lockstep/internal/course"

// Deprecated: Use [FaultInjector].
type Breaker = FaultInjector

// Deprecated: Use [Continue].
type Onward = Continue

// Deprecated: Use [Model.SetFaultInjector].
func (m *Model) Breaks(injector FaultInjector) { m.SetFaultInjector(injector) }

// Deprecated: Use [Model.SeekLatest].
func (m *Model) Join() { m.SeekLatest() }

// Deprecated: Use [Model.GoToStep].
func (m *Model) Go(step int) { m.GoToStep(step) }

// Deprecated: Use [Model.Solved].
func (m *Model) Mended() bool { return m.Solved() }

// Deprecated: Use [Model.Notify].
func (m *Model) Tell(text string) { m.Notify(text) }

// Deprecated: A lesson always defines its terms. Introduce only reports whether the run is a lesson.
func (m *Model) Introduce() bool { return course.IsLesson(m.Recording().Plan.Scenario) }
