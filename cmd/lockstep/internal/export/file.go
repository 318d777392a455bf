// Package export writes runs as Mermaid diagrams, SVG pictures and asciicasts, and creates output files.
package export

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"lockstep/internal/realio/userio"
)

// File is an output file named by a command-line flag.
type File struct {
	Flag  string
	Path  string
	Force bool // overwrite an existing file
}

// Check returns an error if the file cannot be written, so that a long run can fail early.
func (f File) Check() error { return f.Wrap(userio.CheckWritable(f.Path, f.Force)) }

// Write creates the file with the given content.
func (f File) Write(ctx context.Context, content func(io.Writer) error) error {
	return f.Wrap(userio.WriteFile(ctx, f.Path, f.Force, content))
}

// Wrap adds the flag and the path to a non-nil error.
func (f File) Wrap(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, fs.ErrExist):
		return fmt.Errorf("--%s %s: file already exists; use --force to overwrite it", f.Flag, f.Path)
	}
	return fmt.Errorf("--%s %s: %w", f.Flag, f.Path, err)
}
