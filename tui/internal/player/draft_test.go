package player

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func readFile(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestFileChangedOnDisk(t *testing.T) {
	d, _ := openEditable(t, "herd")
	d.press("E", "# mine", "enter").replace("def release", "# theirs\ndef release")
	file := d.m.currentBranch().lockFile
	theirs := readFile(t, file)
	d.press("ctrl+s").expect("has changed on disk").press("n").expect("# mine")
	if readFile(t, file) != theirs {
		t.Error("the file was overwritten without consent")
	}
	d.press("ctrl+s", "y").expect("The overwritten version")
	if !strings.HasPrefix(readFile(t, file), "# mine\n") || readFile(t, file+".bak") != theirs {
		t.Error("one of the two versions was lost")
	}
}

func TestSaveAndRestoreDraft(t *testing.T) {
	d, copies := openEditable(t, "herd")
	if notice := d.press("E").m.saveDraft(); notice != "" {
		t.Errorf("saved a draft without changes: %s", notice)
	}
	file := d.m.currentBranch().lockFile
	d.press("# mine", "enter", "esc", "esc").m.saveDraft() // while the discard prompt is open
	d = openLesson(t, "herd", Options{NoQuiz: true, Locks: copies})
	d.press("E").expect("Restored your unsaved changes", "# mine").press("ctrl+s")
	if _, err := os.Stat(file + ".draft"); !os.IsNotExist(err) || !strings.HasPrefix(readFile(t, file), "# mine\n") {
		t.Errorf("the draft was not moved into the file: %v", err)
	}
}

// A draft that is older than its file may lack the file's latest changes.
func TestOutdatedDraftIsOnlyOffered(t *testing.T) {
	d, copies := openEditable(t, "herd")
	file := d.press("E", "# mine", "enter").lockFile()
	if err := os.Chtimes(file+".draft", time.Time{}, time.Unix(0, 0)); err != nil {
		t.Fatal(err)
	}
	d = openLesson(t, "herd", Options{NoQuiz: true, Locks: copies})
	d.press("E").expect("Restore them?").press("n").expectAbsent("# mine").press("esc", "esc", "E", "y").expect("# mine")
	d.press("ctrl+s").expect("has changed on disk")
}

// Release a381434 had no folders for exercises.
func TestReleasedExerciseDraftIsOffered(t *testing.T) {
	for _, c := range []struct {
		draft    string
		answered bool // whether the exercise's folder already has an answer
	}{{"persistent.star.draft", false}, {"persistent-2.star.draft-2", false}, {"persistent.star.draft", true}} {
		d, copies := openEditable(t, "crash-persistent")
		original := d.m.Recording().Plan.Recipe.Inlined()
		if c.answered {
			d.press("E", "# answer", "enter", "ctrl+s")
		} else if err := os.Mkdir(copies, 0o777); err != nil {
			t.Fatal(err)
		}
		draft := filepath.Join(copies, c.draft)
		if err := os.WriteFile(draft, []byte("# draft\n"+original), 0o666); err != nil {
			t.Fatal(err)
		}
		openLesson(t, "table", Options{NoQuiz: true, Locks: copies}).press("E").expectAbsent("unsaved changes")

		d = openLesson(t, "crash-persistent", Options{NoQuiz: true, Locks: copies})
		d.press("E").expect("unsaved changes").press("y").expect("# draft")
		file := d.m.currentBranch().lockFile
		d.press("ctrl+s")
		if c.answered {
			d.expect("has changed on disk").press("y")
			if !strings.Contains(readFile(t, file+".bak"), "# answer\ndef acquire") {
				t.Errorf("%s: the answer was lost", c.draft)
			}
		}
		if _, err := os.Stat(draft); !os.IsNotExist(err) || !strings.HasPrefix(readFile(t, file), "# draft\n") {
			t.Errorf("%s was not moved into %s: %v", c.draft, file, err)
		}
	}
}

func TestEditorPreservesText(t *testing.T) {
	d, _ := openEditable(t, "herd")
	file := d.press("E", "esc", "esc").lockFile()
	crlf := strings.ReplaceAll(readFile(t, file), "\n", "\r\n")
	for _, text := range []string{crlf, "# GBK: \xd5\xc5\n" + crlf} {
		d.submit(text)
		if readFile(t, file) != text {
			t.Errorf("saving changed %q to %q", text, readFile(t, file))
		}
	}
}

func TestEditorRefusesUndecodableFiles(t *testing.T) {
	for text, want := range map[string]string{
		"# GBK: \xd5\xc5\n":           "1:8: invalid UTF-8",
		"#\x00\n\x00":                 "1:2: unexpected NUL byte",
		"\xff\xfe#\x00\x00\xd8\n\x00": "without losing text",
	} {
		d, _ := openEditable(t, "herd")
		file := d.press("E", "esc", "esc").lockFile()
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		d.press("E").expectWhole(want) // the length of the temporary path decides where it wraps
		d.press("ctrl+s")
		if got := readFile(t, file); got != text {
			t.Errorf("the editor changed %q to %q", text, got)
		}
	}
}

func TestEditorCommand(t *testing.T) {
	program := filepath.Join(t.TempDir(), "my editor")
	if err := os.WriteFile(program, []byte("#!/bin/sh\nprintf '[%s]' \"$@\"\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	run := func(editor string) ([]byte, error) {
		words := editorCommand(editor)
		return exec.Command(words[0], append(words[1:], "a $b.star")...).Output()
	}
	for editor, args := range map[string]string{
		program: "", `"` + program + `"`: "", "'" + program + "' -c 'set nu'": "[-c][set nu]", strings.ReplaceAll(program, " ", `\ `) + " -w": "[-w]",
	} {
		if out, err := run(editor); err != nil || string(out) != args+"[a $b.star]" {
			t.Errorf("EDITOR=%s: got %s, %v", editor, out, err)
		}
	}
	d, _ := openEditable(t, "herd")
	_, err := run(program + "-missing")
	d.update(editorExitMsg{err})
	d.expect("Editor not found")
}

// saveDraft writes unsaved text in the built-in editor to a draft next to the edited file or, failing that, in the
// temporary directory. It returns a notice for the user, or "" if there was nothing to save.
func (m *Model) saveDraft() string { return strings.Join(m.files.Rescue(), "\n") }
