package termtext

// Abridge returns the first n characters of a text, with an ellipsis if it has more.
func Abridge(text string, n int) string {
	if characters := []rune(text); len(characters) > n {
		return string(characters[:n]) + "…"
	}
	return text
}
