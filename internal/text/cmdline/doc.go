// Package cmdline writes commands and paths as the user's shell expects them, and expands the file patterns that
// Windows shells leave to the program.
//
// On Unix, commands and paths are written for a POSIX shell. On Windows, they are written for cmd.exe or PowerShell 7
// if that is the parent process, and otherwise for Windows PowerShell 5.1. With [Use], a test on any system sees the
// text for Windows.
package cmdline
