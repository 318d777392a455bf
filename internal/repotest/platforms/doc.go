// Package platforms plays the course in Firefox and WebKit, over HTTP and from disk, and tests the Windows build under Wine 10 or
// later. Its tests have the build tag "platforms", and "make long SUITE=platforms" runs them. The tests of package page use Chromium.
//
// Wine is not Windows. It has no PowerShell, and its console garbles the terminal UI, so the tests check what keys do
// rather than how the screens look.
package platforms
