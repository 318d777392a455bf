package rdcore

// EntryCount returns the number of keys, hash fields and members.
func (c *Core) EntryCount() int {
	n := len(c.keys)
	for _, v := range c.keys {
		n += len(v.hash) + len(v.members)
	}
	return n
}
