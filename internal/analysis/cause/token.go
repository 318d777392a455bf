package cause

// A Token is the fencing token that a holder has sent to the account, the resource that the lock protects.
type Token struct {
	Client string
	IsSent bool
	Number int64
	Fence  Stored // the latest assignment to my.fence; the zero value if there was none, or if it is unknown
	Return int    // the line at which its acquire returned, or 0

	FormerZnode string // the path of the znode for which the client set my.fence, if it has replaced that znode since
}

// OfToken explains why the account could not tell two holders apart, or rejected the current holder. The tokens are
// given in the order in which their holders acquired the lock.
func OfToken(earlier, later Token) Cause {
	for _, t := range []Token{earlier, later} {
		if c := t.checkValue(); c.IsKnown() {
			return c
		}
	}
	c := Cause{Client: later.Client, Other: earlier.Client, Token: later.Number, OtherToken: earlier.Number, Line: later.Fence.Line}
	switch {
	case later.Number == earlier.Number:
		c.Kind = SharedToken
	case later.Number < earlier.Number:
		c.Kind = FallingToken
		c.Znode = later.FormerZnode
	}
	return c.orUnknown()
}

// checkValue detects a token that is missing, invalid or negative.
func (t Token) checkValue() Cause {
	c := Cause{Client: t.Client, Line: t.Fence.Line}
	switch {
	case !t.IsSent && t.Fence.Line != 0:
		c.Kind = InvalidToken
		c.Value = t.Fence.Shown
	case !t.IsSent:
		c.Kind = NoToken
		c.Line = t.Return
	case t.Number < 0:
		c.Kind = NegativeToken
		c.Token = t.Number
	}
	return c.orUnknown()
}
