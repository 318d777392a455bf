package trace

import "encoding/json"

// SetEphemerals records the ephemeral znodes that the server has listed: the owning session of each, by path.
func (r *ServerStatus) SetEphemerals(owners map[string]int64) {
	r.Listing = "{}"
	if len(owners) > 0 {
		text, _ := json.Marshal(owners) // cannot fail for this type; the keys are sorted, so equal listings compare equal
		r.Listing = string(text)
	}
}

// Ephemerals returns the owning session of each ephemeral znode on the server, by path. It returns nil if the server did not
// list them, and an empty map if it has none.
func (r *ServerStatus) Ephemerals() map[string]int64 {
	var owners map[string]int64
	if json.Unmarshal([]byte(r.Listing), &owners) != nil {
		return nil
	}
	return owners
}
