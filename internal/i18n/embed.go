//go:build !js

package i18n

import (
	"embed"
	"runtime/debug"
	"testing"
)

//go:embed messages
var embedded embed.FS

// Strict makes [Format] panic on a missing message or placeholder value. It is set only in Lockstep's own tests,
// so that a message cannot fail a user's test. A test that describes arbitrary events must clear Strict.
var Strict = func() bool {
	info, ok := debug.ReadBuildInfo()
	return testing.Testing() && ok && info.Main.Path == "lockstep"
}()
