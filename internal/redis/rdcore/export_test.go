package rdcore

import (
	"maps"
	"slices"
)

// Commands returns the names of the implemented commands, sorted.
func Commands() []string { return slices.Sorted(maps.Keys(commands)) }
