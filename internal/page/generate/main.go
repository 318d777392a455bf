// Generate builds the WebAssembly simulators that pages embed, and writes them to internal/page/worker. It needs only Go. Run it
// with "go generate ./internal/page".
package main

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// workerDir is relative to the package page, in which "go generate" runs this program.
const workerDir = "worker"

// builds lists the simulators. SQLite is large, so only the one for database lessons includes it.
var builds = []struct{ name, tags string }{
	{name: "simulator"},
	{name: "database", tags: "sqlite"},
}

func main() {
	log.SetFlags(0)
	log.SetPrefix("generate: ")
	if err := copyRuntime(); err != nil {
		log.Fatal(err)
	}
	for _, b := range builds {
		fmt.Printf("building %s.wasm\n", b.name)
		if err := build(b.name, b.tags); err != nil {
			log.Fatalf("%s.wasm: %v", b.name, err)
		}
	}
}

// copyRuntime copies the JavaScript half of Go's runtime, which must come from the toolchain that builds the simulators.
func copyRuntime() error {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("go env GOROOT: %w", err)
	}
	script, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(workerDir, "wasm_exec.js"), script, 0o666)
}

// build compiles and compresses one simulator. The uncompressed file stays outside workerDir, all of which is embedded.
func build(name, tags string) error {
	dir, err := os.MkdirTemp("", "lockstep-generate-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	file := filepath.Join(dir, name+".wasm")
	cmd := exec.Command("go", "build", "-trimpath", "-ldflags=-s -w", "-tags="+tags, "-o", file, "./"+workerDir)
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	cmd.Stderr = os.Stderr
	if err := cmd.Run(); err != nil {
		return err
	}
	program, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return writeCompressed(filepath.Join(workerDir, name+".wasm.gz"), program)
}

// writeCompressed compresses in memory, so that an interrupted run does not leave a partial file for a later build to embed.
func writeCompressed(file string, data []byte) error {
	var compressed bytes.Buffer
	w, err := gzip.NewWriterLevel(&compressed, gzip.BestCompression)
	if err != nil {
		return err
	}
	if _, err := w.Write(data); err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	return os.WriteFile(file, compressed.Bytes(), 0o666)
}
