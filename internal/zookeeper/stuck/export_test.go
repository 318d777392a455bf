package stuck

// SetMaxReads limits the number of znodes that a scan visits, until undo is called.
func SetMaxReads(n int) (undo func()) {
	before := maxReads
	maxReads = n
	return func() { maxReads = before }
}
