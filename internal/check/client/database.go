package client

import (
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/database"
	"lockstep/internal/database/sqlclient"
	"lockstep/zk"
)

type sqlClient struct{ process *process }

func (c sqlClient) Do(statement string, values ...any) (sqlclient.Result, error) {
	return c.Run(database.Statement{Text: statement, Values: values})
}

// Run sends a statement and waits for its result. If one of the cancel sources fires, the model cancels the statement
// as soon as it is waiting for a lock; see Call.Canceled.
func (c sqlClient) Run(s database.Statement, cancel ...zk.Source) (sqlclient.Result, error) {
	if c.process.lostWhileIdle {
		c.process.lostWhileIdle = false
		return sqlclient.Result{}, database.ErrConnectionLost
	}
	t := c.process.current
	for _, s := range cancel {
		if s != nil {
			t.cancels = append(t.cancels, baseOf(s))
		}
	}
	defer func() { t.cancels = nil }()
	m := c.process.call(store.Request{SQL: s.Text, Values: s.Values, Options: s.Options}, nil)
	if m == nil {
		return sqlclient.Result{}, database.ErrConnectionLost
	}
	if m.Err == database.ErrCanceled {
		t.cancels[slices.IndexFunc(t.cancels, (*source).fired)].take()
	}
	return m.SQL, m.Err
}

func (s *source) fired() bool { return s.signals > 0 }
