package cause

// EnglishFix is like [Kind.Fix] for JSON. It remains because released names lead to [Kind].
//
// Deprecated: Use [Kind.EnglishFixFor].
func (k Kind) EnglishFix() string { return k.EnglishFixFor(UniqueName) }
