package libraries

import (
	"errors"
	"os/exec"
)

// python is the system interpreter, for which Debian installs kazoo.
const python = "/usr/bin/python3"

var kazoo = library{
	name: "kazoo 2.8.0 and 2.9.0", parallelism: 50,
	checkInstalled: func() error {
		if exec.Command(python, "-c", "import kazoo; assert kazoo.__version__ in ('2.8.0', '2.9.0')").Run() != nil {
			return errors.New("this test needs python3-kazoo 2.8.0 or 2.9.0")
		}
		return nil
	},
	setup: inSubprocess(python, "testdata/kazoolocks.py"),
}
