// Package account implements the account that a lock protects.
//
// A holder reads the balance and writes a new one, so an update is lost if two clients do this at once. No lock can
// stop a paused or partitioned holder from writing late, but the account can: it rejects a fencing token that is lower
// than one it has seen. Reads also carry the token, because otherwise a late write could arrive between the next
// holder's read and write.
package account

import (
	"errors"
	"slices"
	"strconv"

	"lockstep/trace"
)

// Name is the default name of the resource's node.
const Name = "account"

// NameAmong returns a name for the resource's node that differs from those of the given clients. It is [Name] unless a
// client already has that name.
func NameAmong(clients []string) string {
	name := Name
	for next := "resource"; slices.Contains(clients, name); next += "_" {
		name = next
	}
	return name
}

// InitialBalance is the balance of a new account.
const InitialBalance = 100

// ErrStale is returned for an access whose fencing token is lower than one that the account has seen.
var ErrStale = errors.New("the account has seen a newer token")

// negativeTokenError takes the place of ErrStale for a negative token, which even a new account rejects.
type negativeTokenError struct{}

func (negativeTokenError) Error() string        { return "the account rejects a negative token" }
func (negativeTokenError) Is(target error) bool { return target == ErrStale }

// Account is the state of the resource, in both simulated and real runs. It is not safe for concurrent use.
type Account struct {
	balance  int64
	maxToken int64 // highest fencing token seen
}

// Open returns a new account with the initial balance.
func Open() Account { return Account{balance: InitialBalance} }

// Use applies an access, or refuses it if its token is stale. An access without a token always succeeds.
func (a *Account) Use(req Access) Reply {
	fenced := req.Fenced || req.Token != 0
	reply := Reply{Access: req, Refused: fenced && req.Token < a.maxToken}
	if !reply.Refused {
		a.maxToken = max(a.maxToken, req.Token)
		if req.Write {
			a.balance = req.Sum
		}
	}
	reply.Holds = a.balance
	return reply
}

// Access is a client's request to read or write the balance.
type Access struct {
	Write  bool
	Fenced bool  // Token is a fencing token even if it is 0, which otherwise means that there is none
	Sum    int64 // new balance, for a write
	Token  int64
}

// A Reply answers an [Access].
type Reply struct {
	Access
	Refused bool
	Holds   int64 // balance after the access
}

// Describe returns the access as a trace message.
func (a Access) Describe() trace.Msg {
	m := trace.Msg{Class: trace.Access, Op: a.op(), Number: a.Token, New: a.Fenced && a.Token == 0}
	if a.Write {
		m.Text = strconv.FormatInt(a.Sum, 10)
	}
	return m
}

// Tag returns the class and operation under which the access is counted.
func (a Access) Tag() trace.Tag { return trace.Tag{Class: trace.Access, Op: a.op()} }
func (a Access) op() trace.Op {
	if a.Write {
		return trace.Set
	}
	return trace.Get
}

// Describe returns the reply as a trace message.
func (r Reply) Describe() trace.Msg {
	m := trace.Msg{Class: trace.Accessed, Op: r.op(), Number: r.Holds}
	if r.Refused {
		m.Err = "stale"
	}
	return m
}

// Tag returns the class and operation under which the reply is counted.
func (r Reply) Tag() trace.Tag {
	return trace.Tag{Class: trace.Accessed, Op: r.op(), Failed: r.Refused}
}

// Err returns an error that matches [ErrStale] if the access was refused, and nil otherwise.
func (r Reply) Err() error {
	switch {
	case r.Refused && r.Token < 0:
		return negativeTokenError{}
	case r.Refused:
		return ErrStale
	}
	return nil
}
