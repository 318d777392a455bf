// Package wine tests the Windows build of Lockstep under Wine 10 or later. Its tests need the build tag "platforms".
//
// Wine is not Windows. It has no PowerShell, and its console garbles the terminal UI, so the tests check what keys do
// rather than how the screens look.
package wine
