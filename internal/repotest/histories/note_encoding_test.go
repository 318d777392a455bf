package histories

import (
	"fmt"
	"strings"
)

// note records the call or the return of a register access. A process writes it to the trace as readable text, and Read
// parses it back.
type note struct {
	kind   noteKind
	value  int
	token  int64 // 0 for none
	newest int64 // the newer token that caused a rejection
}

type noteKind uint8

const (
	readCall    noteKind = iota // call of a read
	readReturn                  // return of a read
	writeCall                   // call of a write
	writeReturn                 // return of a write
	rejection                   // return of a rejected read or write
)

// notePrefix begins every note.
const notePrefix = "register: "

func (n note) String() string {
	with := ""
	if n.token != 0 {
		with = fmt.Sprintf(" with token 0x%x", n.token)
	}
	switch n.kind {
	case readCall:
		return notePrefix + "read" + with
	case readReturn:
		return fmt.Sprintf("%sis %d", notePrefix, n.value)
	case writeCall:
		return fmt.Sprintf("%swrite %d%s", notePrefix, n.value, with)
	case writeReturn:
		return fmt.Sprintf("%swrote %d", notePrefix, n.value)
	}
	return fmt.Sprintf("%srefused token 0x%x, has seen 0x%x", notePrefix, n.token, n.newest)
}

// parseNote parses a note, and reports whether text is one.
func parseNote(text string) (note, bool) {
	if !strings.HasPrefix(text, notePrefix) {
		return note{}, false
	}
	for v := readCall; v <= rejection; v++ {
		n := note{kind: v}
		rest := strings.TrimPrefix(text, notePrefix)
		switch v {
		case readCall:
			fmt.Sscanf(rest, "read with token 0x%x", &n.token)
		case readReturn:
			fmt.Sscanf(rest, "is %d", &n.value)
		case writeCall:
			fmt.Sscanf(rest, "write %d with token 0x%x", &n.value, &n.token)
		case writeReturn:
			fmt.Sscanf(rest, "wrote %d", &n.value)
		case rejection:
			fmt.Sscanf(rest, "refused token 0x%x, has seen 0x%x", &n.token, &n.newest)
		}
		if n.String() == text { // the whole text matches
			return n, true
		}
	}
	return note{}, false
}
