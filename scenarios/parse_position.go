package scenarios

// Pos is a position in a scenario file. Line and Column are 1-based, and columns count characters.
type Pos struct{ Line, Column int }
