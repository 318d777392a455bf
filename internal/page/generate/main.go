// Generate builds the WebAssembly simulators that pages embed, and writes them to internal/page/worker. It needs only Go. Run it
// with "go generate ./internal/page". It leaves a file alone if that is up to date.
package main

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// These packages are relative to the package page, in which "go generate" runs this program.
const (
	workerDir    = "./worker"
	generatorDir = "./generate"
)

// A target is a WebAssembly program to build.
type target struct {
	file string // where it is written, compressed
	pkg  string
	tags string
}

// simulators lists the builds of the worker. SQLite is large, so only the one for database lessons includes it.
var simulators = []target{
	{file: filepath.Join(workerDir, "simulator.wasm.gz"), pkg: workerDir},
	{file: filepath.Join(workerDir, "database.wasm.gz"), pkg: workerDir, tags: "sqlite"},
}

func main() {
	log.SetFlags(0)
	log.SetPrefix("generate: ")
	if err := copyRuntime(); err != nil {
		log.Fatal(err)
	}
	for _, t := range simulators {
		if err := t.update(generatorDir); err != nil {
			log.Fatalf("%s: %v", t.file, err)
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
	file := filepath.Join(workerDir, "wasm_exec.js")
	if old, _ := os.ReadFile(file); bytes.Equal(old, script) {
		return nil // a new modification time would make "go test" repeat the tests that read the file
	}
	return replaceFile(file, script)
}

// update builds the target, unless its file was made from the same inputs. generator is the package of this program.
func (t target) update(generator string) error {
	inputs, err := t.hashInputs(generator)
	if err != nil {
		return err
	}
	if inputs == recordedInputs(t.file) {
		return nil
	}
	fmt.Println("building", t.file)
	module, err := t.link()
	if err != nil {
		return err
	}
	if after, _ := t.hashInputs(generator); after != inputs {
		inputs = "" // a source was edited meanwhile, so the module may have either version
	}
	return writeCompressed(t.file, module, inputs)
}

// goCommand returns a command that builds for the target. It omits the commit, which would change the result each time.
func (t target) goCommand(verb string, args ...string) *exec.Cmd {
	cmd := exec.Command("go", verb, "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-tags="+t.tags)
	cmd.Args = append(cmd.Args, args...)
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	cmd.Stderr = os.Stderr
	return cmd
}

// hashInputs compiles the packages of the target and the generator, and returns a hash of their build IDs. These are the
// keys of Go's own cache, so they cover sources, embedded files, flags and the toolchain.
func (t target) hashInputs(generator string) (string, error) {
	const format = "{{.ImportPath}} {{.BuildID}} {{.DefaultGODEBUG}}"
	ids, err := t.goCommand("list", "-deps", "-export", "-f", format, t.pkg, generator).Output()
	if err != nil {
		return "", fmt.Errorf("go list: %w", err)
	}
	return fmt.Sprintf("%x", sha256.Sum256(ids)), nil
}

// link returns the module as Go builds it. The uncompressed file stays outside workerDir, all of which is embedded.
func (t target) link() ([]byte, error) {
	dir, err := os.MkdirTemp("", "lockstep-generate-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	file := filepath.Join(dir, "module.wasm")
	if err := t.goCommand("build", "-o", file, t.pkg).Run(); err != nil {
		return nil, fmt.Errorf("go build: %w", err)
	}
	return os.ReadFile(file)
}

// compressionLevel takes a quarter of the time of the best level, for a file that is 1% larger.
const compressionLevel = 8

// writeCompressed writes a gzip file whose comment is the hash of its inputs.
func writeCompressed(file string, data []byte, inputs string) error {
	var compressed bytes.Buffer
	w, err := gzip.NewWriterLevel(&compressed, compressionLevel)
	if err != nil {
		return err
	}
	w.Comment = inputs
	if _, err := w.Write(data); err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	return replaceFile(file, compressed.Bytes())
}

// recordedInputs returns the hash that writeCompressed has stored in a file, or "" if it cannot be read.
func recordedInputs(file string) string {
	f, err := os.Open(file)
	if err != nil {
		return ""
	}
	defer f.Close()
	r, err := gzip.NewReader(f)
	if err != nil {
		return ""
	}
	return r.Comment
}

// replaceFile writes a file in one step, so that an interrupted run leaves no partial file for a later build to embed.
func replaceFile(file string, data []byte) error {
	dir, name := filepath.Split(file)
	temporary := filepath.Join(dir, fmt.Sprintf(".%s.%d.tmp", name, os.Getpid())) // go:embed skips a name with a leading dot
	defer os.Remove(temporary)
	if err := os.WriteFile(temporary, data, 0o666); err != nil {
		return err
	}
	return os.Rename(temporary, file)
}
