//go:build !windows

package main

// displayLanguage returns "", because these systems state their language in the environment.
func displayLanguage() string { return "" }
