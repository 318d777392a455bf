package progress

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func contents(t *testing.T, dir string) (all []string) {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join(dir, "*"))
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, filepath.Base(file)+": "+string(data))
	}
	return all
}

func TestTwoEditorsKeepTheirOwnDrafts(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "a.star")
	first, second := new(CodeStore).NewDraft(file), new(CodeStore).NewDraft(file)
	set := func(d *Draft, text string, want ...string) {
		t.Helper()
		d.Set(text)
		if err := d.Sync(); err != nil || !slices.Equal(contents(t, dir), want) {
			t.Fatalf("after %q, the files are %q (%v), want %q", text, contents(t, dir), err, want)
		}
	}
	set(first, "1", "a.star.draft: 1")
	set(first, "12", "a.star.draft: 12")
	second.Adopt(file+".draft", "12")
	set(second, "12b", "a.star.draft: 12b")
	set(first, "123", "a.star.draft: 12b", "a.star.draft-2: 123")
	second.Close()
	set(first, "123", "a.star.draft-2: 123")
}

func TestUnwritableFilesAreKeptAndRescued(t *testing.T) {
	blocker, rescued := filepath.Join(t.TempDir(), "file"), t.TempDir()
	if err := os.WriteFile(blocker, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(blocker, "a.star")
	for _, temporary := range []string{rescued, blocker} {
		t.Setenv("TMPDIR", temporary)
		var s CodeStore
		if err := s.Write(file, "answer"); err == nil {
			t.Fatal("writing below a regular file returned no error")
		}
		if text, err := s.Read(file); text != "answer" || err != nil {
			t.Errorf("Read = %q, %v", text, err)
		}
		if newest, _ := s.Newest(blocker, `.*\.star`); newest != file {
			t.Errorf("Newest = %q, want %q", newest, file)
		}
		s.NewDraft(file).Set("typed later")

		notices := strings.Join(s.Rescue(), "\n")
		want := []string{"answer", "typed later"}
		if temporary == rescued {
			want = []string{filepath.Join(rescued, "a.star"), filepath.Join(rescued, "a.star.draft")}
		}
		if !strings.Contains(notices, want[0]) || !strings.Contains(notices, want[1]) {
			t.Errorf("the notices lack one of %q:\n%s", want, notices)
		}
	}
	if got, want := contents(t, rescued), []string{"a.star: answer", "a.star.draft: typed later"}; !slices.Equal(got, want) {
		t.Errorf("rescued %q, want %q", got, want)
	}
}

func TestDraftThatAnotherEditorDiscardsComesBack(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "a.star")
	var s CodeStore
	mine, theirs := s.NewDraft(file), new(CodeStore).NewDraft(file)
	mine.Set("work")
	if err := mine.Sync(); err != nil {
		t.Fatal(err)
	}
	theirs.Adopt(file+".draft", "work")
	theirs.Close()

	ctx, cancel := context.WithCancel(t.Context())
	ticks := make(chan time.Time)
	go func() {
		ticks <- time.Time{}
		cancel()
	}()
	s.GuardDrafts(ctx, ticks)
	if got, want := contents(t, dir), []string{"a.star.draft: work"}; !slices.Equal(got, want) {
		t.Errorf("the files are %q, want %q", got, want)
	}
}
