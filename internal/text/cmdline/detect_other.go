//go:build !windows

package cmdline

func detect() Shell { return POSIX }
