package findings

import "slices"

// Kinds returns every kind, the most serious first.
func Kinds() []Kind { return slices.Clone(bySeverity) }
