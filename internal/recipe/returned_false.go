package recipe

// ReturnedFalse reports whether a message in a trace is the error of an "acquire" function that has returned False.
func ReturnedFalse(message string) bool { return message == errReturnedFalse.Error() }
