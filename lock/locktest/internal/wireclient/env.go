package wireclient

import (
	"fmt"
	"strings"
	"time"

	"lockstep/internal/service/simenv"
	"lockstep/lock"
)

// A clientEnv adapts the Env of a private world, which knows nothing of other clients or of the real date.
type clientEnv struct {
	lock.Env
	driver *driver
}

// Unique returns a token of the form "name#seed.n".
func (e clientEnv) Unique() string {
	prefix := e.Name() + "#"
	number := strings.TrimPrefix(e.Env.Unique(), prefix)
	return fmt.Sprintf("%s%d.%s", prefix, e.driver.seed, number)
}

func (e clientEnv) Now() time.Time { return e.driver.start.Add(e.Env.Now().Sub(simenv.Epoch)) }

func (e clientEnv) Go(name string, task func()) {
	e.Env.Go(name, func() { e.driver.stopIfAborted(task) })
}

func (e clientEnv) Halt(err error) {
	e.driver.client.stop(stoppedHere(err))
	e.Env.Halt(err)
}
