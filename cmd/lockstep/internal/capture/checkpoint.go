package capture

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/realio/userio"
	"lockstep/scenarios"
)

// checkpointInterval is the minimum time between two periodic saves of a live recording.
const checkpointInterval = time.Second

// saver saves successive versions of a recording. The recorded activity cannot be reproduced, so if the requested file
// becomes unwritable, or another program takes its name, the saver switches to a new file.
type saver struct {
	file     export.File
	notify   func(string)
	lastInfo os.FileInfo // file metadata after the last save
	last     *scenarios.Recording
}

// Save writes a recording to file. If that fails, it writes to a fallback file and reports its path through notify,
// because a live recording cannot be reproduced.
func Save(rec *scenarios.Recording, file export.File, notify func(string)) error {
	return (&saver{file: file, notify: notify}).save(rec)
}

func (s *saver) save(rec *scenarios.Recording) error {
	ours := s.unchanged()
	if ours && rec == s.last {
		return nil
	}
	var encoded bytes.Buffer
	if err := rec.SaveTrace(&encoded); err != nil {
		return s.file.Wrap(err)
	}
	content := func(w io.Writer) error {
		_, err := w.Write(encoded.Bytes())
		return err
	}
	file := s.file
	file.Force = file.Force || ours
	if err := file.Write(context.Background(), content); err != nil {
		path, ok := writeFallback(file.Path, content)
		if !ok {
			return err
		}
		s.notify(fmt.Sprintf("%v\nThe recording was saved to %s instead.", err, path))
		s.file.Path = path
	}
	s.last = rec
	s.lastInfo, _ = os.Stat(s.file.Path) // if this fails, the next save treats the file as another program's
	return nil
}

// unchanged reports whether the file is still the one that save last wrote.
func (s *saver) unchanged() bool {
	info, err := os.Stat(s.file.Path)
	return err == nil && s.lastInfo != nil && os.SameFile(info, s.lastInfo) &&
		info.Size() == s.lastInfo.Size() && info.ModTime().Equal(s.lastInfo.ModTime())
}

// writeFallback writes a new file next to path or, failing that, in the working or temporary directory. It returns the
// file's path and reports whether it succeeded.
func writeFallback(path string, content func(io.Writer) error) (string, bool) {
	pattern := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)) + "-*.trace"
	for _, dir := range []string{filepath.Dir(path), ".", os.TempDir()} {
		f, err := os.CreateTemp(dir, pattern)
		if err != nil {
			continue
		}
		f.Close()
		if userio.WriteFile(context.Background(), f.Name(), true, content) == nil {
			return f.Name(), true
		}
		os.Remove(f.Name())
	}
	return "", false
}

// startCheckpoints saves a server's recording periodically once a client has connected. The returned function stops the
// checkpoints and saves the final version.
func startCheckpoints(source *Source, file export.File, notify func(string)) (finish func() error) {
	s := &saver{file: file, notify: notify}
	warnedFull := false
	save := func() error {
		rec, full, err := source.Look()
		if full && !warnedFull {
			warnedFull = true
			notify(err.Error())
		}
		if len(rec.Plan.Processes) == 0 {
			return nil
		}
		return s.save(rec)
	}
	stop, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		if info, err := os.Stat(file.Path); err == nil && !info.Mode().IsRegular() {
			return // a pipe or device can be written only once
		}
		for pause, failing := checkpointInterval, false; ; {
			select {
			case <-stop:
				return
			case <-time.After(pause):
			}
			start := time.Now()
			err := save()
			if err != nil && !failing {
				notify("cannot save a checkpoint: " + err.Error())
			}
			// A large recording is saved less often, to leave the CPU to the clients.
			pause, failing = max(checkpointInterval, 4*time.Since(start)), err != nil
		}
	}()
	return func() error {
		close(stop)
		<-stopped
		err := save()
		if err == nil && s.last == nil {
			notify(fmt.Sprintf("no client connected, so %s was not written", file.Path))
		}
		return err
	}
}
