// Package userio writes to files, pipes and the terminal. Files are replaced atomically, and blocking writes return
// when their context is canceled.
package userio

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Await calls f, which may block, and returns its result. If ctx is canceled first, Await returns the context's error;
// f keeps running in the background and its result is discarded.
func Await[T any](ctx context.Context, f func() (T, error)) (T, error) {
	type outcome struct {
		value T
		err   error
	}
	var zero T
	if err := ctx.Err(); err != nil {
		return zero, err
	}
	done := make(chan outcome, 1)
	go func() {
		value, err := f()
		done <- outcome{value, err}
	}()
	select {
	case o := <-done:
		return o.value, o.err
	case <-ctx.Done():
		return zero, ctx.Err()
	}
}

// Writer writes to To until Ctx is canceled. Cancellation also interrupts a blocked write, such as one to a full pipe.
type Writer struct {
	Ctx context.Context
	To  io.Writer
}

func (w Writer) Write(p []byte) (written int, err error) {
	for part := range slices.Chunk(p, 1<<16) {
		part = slices.Clone(part) // the write may outlive this call if the context is canceled
		n, err := Await(w.Ctx, func() (int, error) { return w.To.Write(part) })
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

// WriteFile writes a file completely or, on failure, leaves it unchanged. If the file exists and overwrite is false, it
// returns [fs.ErrExist]. It replaces the target of a symbolic link rather than the link itself, and writes directly to
// a pipe or device.
func WriteFile(ctx context.Context, path string, overwrite bool, content func(io.Writer) error) error {
	if !overwrite {
		return create(ctx, path, 0o666, content)
	}
	old, err := Await(ctx, func() (*os.File, error) { return os.OpenFile(path, os.O_WRONLY, 0) })
	if errors.Is(err, fs.ErrNotExist) {
		return replace(ctx, resolveLinks(path), 0, content)
	}
	if err != nil {
		return err
	}
	info, err := old.Stat()
	if err == nil && !info.Mode().IsRegular() {
		err = content(Writer{ctx, old})
	}
	if err = cmp.Or(err, old.Close()); err != nil || !info.Mode().IsRegular() {
		return err
	}
	return replace(ctx, resolveLinks(path), info.Mode().Perm(), content)
}

// replace writes a temporary file next to path and renames it to path. perm is the mode of the existing file, or 0 if
// there is none.
func replace(ctx context.Context, path string, perm fs.FileMode, content func(io.Writer) error) error {
	tmp := TempName(path)
	err := create(ctx, tmp, cmp.Or(perm, 0o666), content)
	if err != nil {
		return err
	}
	if perm != 0 {
		err = os.Chmod(tmp, perm) // restore the bits that the umask cleared
	}
	if err == nil {
		err = os.Rename(tmp, path)
	}
	if err != nil {
		os.Remove(tmp)
	}
	return err
}

// CheckWritable returns the error that [WriteFile] would return when opening path. It neither modifies an existing file
// nor leaves a new one behind.
func CheckWritable(path string, overwrite bool) error {
	if info, err := os.Stat(path); overwrite && err == nil && info.Mode()&fs.ModeNamedPipe != 0 {
		return nil // opening and closing a pipe would send EOF to its reader
	}
	errProbe := errors.New("free")
	err := WriteFile(context.Background(), path, overwrite, func(io.Writer) error { return errProbe })
	if err == errProbe {
		return nil
	}
	return err
}

// create writes a new file, and removes it if writing fails.
func create(ctx context.Context, path string, perm fs.FileMode, content func(io.Writer) error) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
	if err != nil {
		return err
	}
	err = content(Writer{ctx, file})
	if err == nil {
		err = file.Sync() // some file systems report a full disk only on sync
	}
	err = cmp.Or(err, file.Close())
	if err != nil {
		os.Remove(path)
	}
	return err
}

// resolveLinks follows symbolic links from path, even if the final target does not exist.
func resolveLinks(path string) string {
	for range 40 { // Linux's limit on symbolic links
		target, err := os.Readlink(path)
		if err != nil {
			break
		}
		if !filepath.IsAbs(target) {
			dir, _ := filepath.Split(path)
			target = dir + target // avoid filepath.Join, which would resolve ".." without following links
		}
		path = target
	}
	return path
}

// WriteNew writes data to a new private file at path or, if that exists, at path-2, path-3 and so on. It returns the name
// it used. It takes no context, because it is used to rescue data while the program shuts down.
func WriteNew(path string, data []byte) (string, error) {
	for name, n := path, 2; ; name, n = fmt.Sprintf("%s-%d", path, n), n+1 {
		err := create(context.Background(), name, 0o600, func(w io.Writer) error {
			_, err := w.Write(data)
			return err
		})
		if !errors.Is(err, fs.ErrExist) {
			return name, err
		}
	}
}
