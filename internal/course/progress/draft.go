package progress

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"lockstep/internal/realio/userio"
)

const draftSuffix = ".draft"

// DraftPattern is a regular expression for what the name of a draft adds to that of its file.
const DraftPattern = `\.draft(-\d+)?`

// FileOf returns the file that a draft belongs to.
func FileOf(draft string) string { return draft[:strings.LastIndex(draft, draftSuffix)] }

// A Draft holds the unsaved text of one editor. The editor calls Set for each change, and Sync in the background.
type Draft struct {
	store *CodeStore
	file  string
	text  atomic.Pointer[string] // nil if nothing is unsaved

	mu      sync.Mutex // held while the disk is in use
	path    string     // of the draft on disk, or ""
	written string     // the text that this editor last saw there
}

// NewDraft returns an empty draft for a file. The caller must close it once its text is saved or discarded.
func (s *CodeStore) NewDraft(file string) *Draft {
	d := &Draft{store: s, file: file}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drafts = append(s.drafts, d)
	return d
}

// Adopt continues in the draft of an earlier session, which has the given text.
func (d *Draft) Adopt(path, text string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.path = path
	d.written = text
	d.Set(text)
}

// Set records the unsaved text.
func (d *Draft) Set(text string) { d.text.Store(&text) }

// Clear records that nothing is unsaved.
func (d *Draft) Clear() { d.text.Store(nil) }

// Sync makes the draft on disk match the latest text.
func (d *Draft) Sync() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.ownsPath() {
		d.path = ""
	}
	var err error
	switch text := d.text.Load(); {
	case text == nil && d.path != "":
		err = os.Remove(d.path)
		d.path = ""
	case text == nil:
	case d.path == "" || *text != d.written:
		err = d.write(*text)
	}
	return FailureCause(err)
}

// ownsPath reports whether the draft on disk is as this editor left it. An editor in another terminal may have adopted it.
func (d *Draft) ownsPath() bool {
	data, err := os.ReadFile(d.path)
	return err == nil && string(data) == d.written
}

func (d *Draft) write(text string) (err error) {
	path := d.path
	if path != "" {
		err = writeFile(path, text)
	} else if err = os.MkdirAll(filepath.Dir(d.file), 0o755); err == nil {
		path, err = userio.WriteNew(d.file+draftSuffix, []byte(text))
	}
	if err != nil {
		return err
	}
	d.path = path
	d.written = text
	return nil
}

// Close removes the draft. If it cannot, a later session offers it again, so the error is ignored.
func (d *Draft) Close() {
	d.Clear()
	d.Sync()
	d.store.mu.Lock()
	defer d.store.mu.Unlock()
	d.store.drafts = slices.DeleteFunc(d.store.drafts, func(other *Draft) bool { return other == d })
}

// rescue saves the text, and returns a notice that says where, or "" if nothing is unsaved.
func (d *Draft) rescue() string {
	err := d.Sync()
	text := d.text.Load()
	if text == nil {
		return ""
	}
	if err != nil {
		return rescue(filepath.Base(d.file)+draftSuffix, *text)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	return savedIn(d.path)
}
