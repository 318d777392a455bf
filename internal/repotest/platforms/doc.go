// Package browsers plays the course in Firefox and WebKit, over HTTP and from disk. Its tests have the build tag
// "platforms", and "make long SUITE=platforms" runs them. The tests of package page use Chromium.
package browsers
