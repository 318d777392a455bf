package edition

import (
	"testing"
	"testing/fstest"
)

func TestSource(t *testing.T) {
	const latest = "# header\ntitle: T\nworld:\n  servers: 3\nscript:\n  - say: three\n\n  - wait: 1s\ncard: C"
	files := fstest.MapFS{
		File("a"):          {Data: []byte(latest)},
		FormerFile("a", 2): {Data: []byte("# why\nscript:\n- say: two\nworld: null")},
		FormerFile("a", 1): {Data: []byte("job: J\ncard: B\n")},
	}
	if got := Latest(files, "a"); got != 3 {
		t.Errorf("the latest edition is %d, want 3", got)
	}
	for n, want := range map[int]string{
		3: latest,
		2: "# header\ntitle: T\nscript:\n- say: two\ncard: C\n",
		1: "# header\ntitle: T\nscript:\n- say: two\ncard: B\njob: J\n",
	} {
		if got, err := Source(files, "a", n); err != nil || string(got) != want {
			t.Errorf("edition %d is %q, %v; want %q", n, got, err, want)
		}
	}
}
