// Package supervise runs local server processes that are killed when this process exits, and reserves ports for them.
//
// On Unix, a shell process kills the children when its pipe from Lockstep closes. On Windows, they are in a job object,
// which the system kills when Lockstep's handle closes.
package supervise
