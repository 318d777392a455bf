// Standin plays the Windows programs that the tests need. The name of its file selects the role.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

func main() {
	switch filepath.Base(os.Args[0]) {
	case "explorer.exe":
		launch(os.Args[1], os.Args[2:])
	case "linger.exe":
		linger(os.Args[1], len(os.Args) > 2)
	default:
		fmt.Printf("%q\n", os.Args[1:])
	}
}

// launch runs a program as its parent, which is how a program recognizes a double click.
func launch(program string, args []string) {
	cmd := exec.Command(program, args...)
	cmd.Stdin = os.Stdin
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	if err := cmd.Start(); err != nil {
		log.Fatal(err)
	}
	cmd.Wait() // the status is passed on
	os.Exit(cmd.ProcessState.ExitCode())
}

// linger starts a copy of itself, unless it is that copy. Each connects to the test, sends its own ID and its parent's, and
// echoes what it receives. Neither exits by itself, even if its standard input ends.
func linger(address string, isCopy bool) {
	conn, err := net.Dial("tcp", address)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Fprintln(conn, os.Getpid(), os.Getppid())
	if !isCopy {
		conn.Read(make([]byte, 1)) // lets the test tell the two apart
		if err := exec.Command(os.Args[0], address, "copy").Start(); err != nil {
			log.Fatal(err)
		}
	}
	io.Copy(conn, conn)
	time.Sleep(24 * time.Hour)
}
