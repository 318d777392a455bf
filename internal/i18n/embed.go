//go:build !js

package i18n

import (
	"embed"
	"testing"
)

//go:embed messages
var embedded embed.FS

var inTest = testing.Testing()
