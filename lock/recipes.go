package lock

import "embed"

// Recipes holds the files of the built-in locks, in the folder recipes.
//
//go:embed recipes/*.star
var Recipes embed.FS
