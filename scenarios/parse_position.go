package scenarios

import "lockstep/internal/text/mistake"

// Pos is a position in a scenario file. Line and Column are 1-based, and columns count characters.
type Pos struct{ Line, Column int }

// Error describes one problem in a scenario, and Errors is a list of them.
type (
	Error  = mistake.Error
	Errors = mistake.Errors
)
