// Package cross tests that lockstep builds for Windows and macOS. It is intended for Lockstep's own use.
package cross
