package program

import (
	"flag"
	"os"
	"testing"
)

// A check mostly waits for its clients, so TestMain allows more parallel tests than there are processors.
func TestMain(m *testing.M) {
	flag.Set("test.parallel", "8")
	var err error
	if buildRoot, err = os.MkdirTemp("", "program-test"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(buildRoot)
	m.Run()
}
