package redisconn

import (
	"bufio"
	"strings"
	"testing"
)

// samples maps encodings to values, or to "" if they are invalid.
var samples = map[string]string{
	"+OK\r\n":                  "OK",
	"-ERR no\r\n":              "(error) ERR no",
	"$4\r\na\r\nb\r\n":         `"a\r\nb"`,
	"$-1\r\n":                  "(nil)",
	"*-1\r\n":                  "(nil)",
	"*2\r\n:-5\r\n*0\r\n":      "[(integer) -5, []]",
	"\n":                       "",
	":x\r\n":                   "",
	"$1\r\nab\r\n":             "",
	"$9223372036854775807\r\n": "",
	"*99999999999\r\n+a\r\n":   "",
}

func TestRead(t *testing.T) {
	for data, want := range samples {
		got, raw, err := Read(bufio.NewReader(strings.NewReader(data + "+next\r\n")))
		if (err != nil) != (want == "") || err == nil && (got.String() != want || string(raw) != data) {
			t.Errorf("Read(%q) = %v, %q, %v; want %q", data, got, raw, err, want)
		}
	}
}

func TestReadSnapshot(t *testing.T) {
	for _, want := range []string{"$3\r\na\nb", "$EOF:xyz\r\nxy\r\nxyz"} {
		if got, err := ReadSnapshot(bufio.NewReader(strings.NewReader(want + "+next\r\n"))); string(got) != want || err != nil {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
}

// A proxy forwards the returned encoding, so it must be exactly what was read.
func FuzzRead(f *testing.F) {
	for data := range samples {
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data string) {
		_, value, _ := Read(bufio.NewReader(strings.NewReader(data)))
		snapshot, _ := ReadSnapshot(bufio.NewReader(strings.NewReader(data)))
		if !strings.HasPrefix(data, string(value)) || !strings.HasPrefix(data, string(snapshot)) {
			t.Errorf("read %q and %q from %q", value, snapshot, data)
		}
	})
}
