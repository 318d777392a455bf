//go:build unix

package userio

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// Writing to a pipe can be canceled if it has no reader, or if its reader stalls.
func TestWriteToPipeWithoutReader(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := CheckWritable(path, true); err != nil {
		t.Error(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	go cancel()
	if err := WriteFile(ctx, path, true, writeWhole); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}

	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	defer r.Close()
	ctx, cancel = context.WithCancel(t.Context())
	go func() { // cancel once the write has started
		io.ReadFull(r, make([]byte, 1))
		cancel()
	}()
	if n, err := (Writer{ctx, w}).Write(make([]byte, 1<<24)); n == 1<<24 || !errors.Is(err, context.Canceled) {
		t.Errorf("%d bytes written, %v", n, err)
	}
}
