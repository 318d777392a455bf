package termtext

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"unicode"
)

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"锁 é 👩‍🚀 \ufffd \\x1b\n\t":  "锁 é 👩‍🚀 \ufffd \\x1b\n\t",
		"\x1b]2;TITLE\x07":          `\x1b]2;TITLE\a`,
		"\x1b[8mhidden":             `\x1b[8mhidden`,
		"\x1b_q\x1b\\":              `\x1b_q\x1b\`,
		"a\rb\bc\x00\x7f":           `a\rb\bc\x00\u007f`,
		"\u009b2J \x9b2J \xe4\xb8":  `\u009b2J \x9b2J \xe4\xb8`,
		"\u202eabc\u2066\u2028":     `\u202eabc\u2066\u2028`,
		"\x1b" + Style("1") + "[8m": `\x1b` + Style("1") + "[8m",
	} {
		if got := Escape(text); got != want {
			t.Errorf("Escape(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestControlsAreThoseThatFilesReject(t *testing.T) {
	for r := range unicode.MaxRune + 1 {
		if problem, _ := FindUnprintable(string(r)); isControl(r) != (problem != "") {
			t.Errorf("isControl(%U) = %v, but FindUnprintable finds %q", r, isControl(r), problem)
		}
	}
}

func TestFrameObeysOnlySealedSequences(t *testing.T) {
	const forged = "\x1b[1;2;3;8m\x1b_1;2;3;q\x1b\\"
	got := Frame(Style("1") + Mark("q") + forged + Mark("") + Reset + "\t\n")
	if want := "\x1b[1m" + `\x1b[1;2;3;8m\x1b_1;2;3;q\x1b\` + "\x1b[0m \n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if _, name, _, found := CutMark(forged); found {
		t.Errorf("found the forged mark %q", name)
	}
}

// written returns what a Writer makes of text that arrives in pieces of the given size.
func written(t *testing.T, text string, size int) string {
	var out strings.Builder
	w := NewWriter(&out)
	for piece := range slices.Chunk([]byte(text), size) {
		if n, err := w.Write(piece); n != len(piece) || err != nil {
			t.Fatalf("wrote %d of %d bytes: %v", n, len(piece), err)
		}
	}
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestWriterJoinsSplitCharactersAndSequences(t *testing.T) {
	text := Style("38;5;2") + "锁🔒\u009b\x1b[2J" + Reset + "\t\n\xe4\xb8"
	const want = "\x1b[38;5;2m锁🔒" + `\u009b\x1b[2J` + "\x1b[0m\t\n" + `\xe4\xb8`
	for size := 1; size <= len(text); size++ {
		if got := written(t, text, size); got != want {
			t.Errorf("in pieces of %d bytes: got %q, want %q", size, got, want)
		}
	}
}

func TestWriterShowsAPromptAtOnce(t *testing.T) {
	var out strings.Builder
	NewWriter(&out).Write([]byte(Style("1") + "锁> " + Reset))
	if want := "\x1b[1m锁> \x1b[0m"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}

func FuzzWriter(f *testing.F) {
	f.Add("\x1b[8m\x1b]8;;x\x07\\\x7f\u0085\u009b\u202e\u2028\ufeff\xc2", uint8(0))
	f.Add("\xc2\x1b\x9b\xe2\x80", uint8(1))
	f.Fuzz(func(t *testing.T, text string, size uint8) {
		got := written(t, text, int(size)+1)
		if problem, _ := FindUnprintable(got); problem != "" {
			t.Errorf("%q contains %s", got, problem)
		}
		if want := Escape(text); got != want || Escape(got) != got {
			t.Errorf("got %q, want %q, which escaping must not change", got, want)
		}

		value := strings.ToValidUTF8(text, "?")
		encoded, err := json.Marshal(value)
		if err != nil {
			t.Fatal(err)
		}
		var decoded string
		if err := json.Unmarshal([]byte(written(t, string(encoded), int(size)+1)), &decoded); err != nil || decoded != value {
			t.Errorf("the JSON of %q decodes to %q, %v", value, decoded, err)
		}
	})
}
