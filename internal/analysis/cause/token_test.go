package cause

func tokenCases() []ruleCase {
	afterFive := func(t Token) Cause { return OfToken(Token{Client: "rival", IsSent: true, Number: 5}, t) }
	sent := func(n int64) Token { return Token{Client: "me", IsSent: true, Number: n} }
	send := func(t *Token) { t.IsSent = true }
	increment := func(t *Token) { t.Number++ }
	return []ruleCase{
		rule(NoToken, afterFive, Token{Client: "me"}, send),
		rule(InvalidToken, afterFive, Token{Client: "me", Fence: Stored{Line: 1}}, send),
		rule(NegativeToken, afterFive, sent(-1), increment),
		rule(FallingToken, afterFive, sent(4), increment),
		rule(SharedToken, afterFive, sent(5), increment),
	}
}
