// Package recipes tests the built-ins, warnings and errors of package internal/recipe by running recipes in scenarios.
//
// Package scenarios imports that package, so the go command would compile it a second time if these tests were there.
package recipes
