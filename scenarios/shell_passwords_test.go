package scenarios_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"lockstep/fakezk/zkcore"
	"lockstep/scenarios"
)

// shellEffects returns what each command of a session did.
func shellEffects(s *scenarios.Shell) string {
	var b strings.Builder
	for _, entry := range s.Entries() {
		fmt.Fprintln(&b, entry.To, entry.Lines[len(entry.Lines)-1])
	}
	return b.String()
}

func TestSavedSessionHasNoPasswordAndGrantsTheSameAccess(t *testing.T) {
	s := newTestShell(t)
	typeLines(t, s,
		"addauth digest bob:MARKauth",
		"create /auth x auth:bob:MARKacl:cdrwa",
		"create /hash x digest:"+zkcore.Digest("bob:MARKauth")+":r",
		"create /plain x digest:bob:MARKplain:r", "get /plain",
		"create /colon x digest:bob:MARK:MARK:r",
		"create /forgot x auth:bob:MARKr", "get /forgot",
		"create /data auth:not:secret:r", "set /data digest", "get /hash",
		`c2: addauth digest "bob:MARK wrong:MARK"`, "c2: get /auth",
		"c2: addauth digest bob:MARKauth -MARK", "c2: get /auth",
		"c2: addAuth digest bob:MARKauth", "c2: setacl /auth auth:bob:MARK:r",
		"c3: [zk: localhost:2181(CONNECTED) 0] addauth digest bob:MARKauth", "c3: connect", "c3: redo 0", "c3: get /hash",
		"drop reply c3", "c3: get /auth", "c3: get /auth",
		"c4: addauth digest MARK", "c4: create /own x auth::r", "c4: get /own", "c4: addauth bob:MARK",
		"c5: addauth digest bob:...", "c5: get /auth", "c5: addauth digest "+zkcore.Digest("bob:MARKauth"), "c5: get /auth",
	)
	r, err := s.Recording(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if err := r.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	fromFile, err := scenarios.OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	link, err := fromFile.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	fromLink, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	for name, saved := range map[string]*scenarios.Recording{"file": fromFile, "link": fromLink} {
		text := fmt.Sprintf("%#v", saved.Moves)
		cursor := saved.Trace.Cursor()
		for i := range saved.Trace.Len() {
			text += fmt.Sprintf("\n%+v", cursor.At(i))
		}
		for line := range strings.Lines(text) {
			if strings.Contains(line, "MARK") {
				t.Errorf("the %s has a password: %s", name, line)
			}
		}
		reopened := newTestShell(t)
		if err := reopened.Load(t.Context(), saved); err != nil {
			t.Fatal(err)
		}
		if got, want := shellEffects(reopened), shellEffects(s); got != want {
			t.Errorf("the replay of the %s did:\n%s\nwant:\n%s", name, got, want)
		}
		for _, command := range []string{"get /data", "getAcl /auth", "c3: get /hash", "c5: get /hash"} {
			got, want := typeLines(t, reopened, command), typeLines(t, s, command)
			typeLines(t, reopened, "undo")
			typeLines(t, s, "undo")
			if got != want {
				t.Errorf("after the %s, %s printed %s, want %s", name, command, got, want)
			}
		}
	}
}
