package look

// A KeyHint names a key and what it does.
type KeyHint struct{ Key, Label string }
