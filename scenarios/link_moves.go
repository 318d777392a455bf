package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/record/usermove"
	"lockstep/internal/text/mistake"
	"lockstep/trace/fault"
)

// moveKeywords holds the word that follows a move's event number in a link. A FaultMove and an EditMove have none.
var moveKeywords = map[MoveKind]string{
	CompleteMove:      "complete",
	AdaptMove:         "adapt",
	LastingFaultMove:  "inject",
	SettlingFaultMove: "fault",
	DrivingFaultMove:  "do",
	ActMove:           "do",
}

// commandMarker precedes a command in the text form of a move.
const commandMarker = "> "

// digestMarker precedes the digest of a command that has one, which comes before commandMarker.
const digestMarker = "digest="

// formatMove returns a move's event number, followed by its action.
func formatMove(m Move) string {
	words := []string{strconv.Itoa(m.At)}
	if keyword, ok := moveKeywords[m.Kind]; ok {
		words = append(words, keyword)
	}
	if m.digest != "" {
		words = append(words, digestMarker+encodeDigest(m.digest))
	}
	switch {
	case m.Kind == CommandMove:
		words = append(words, commandMarker+m.Command)
	case m.Kind == ActMove:
		words = append(words, m.Act)
	case !m.isEditMarker():
		words = append(words, m.String())
	}
	return strings.Join(words, " ")
}

// parseMove reverses formatMove.
func parseMove(text string) (Move, error) {
	number, action, _ := strings.Cut(text, " ")
	at, err := strconv.Atoi(number)
	if err != nil || at < 0 {
		return Move{}, errors.New("expected an event number and an action, as in 57+crash+c1")
	}
	switch action {
	case "", commandMarker:
		return Move{Kind: EditMove, At: at}, nil
	case moveKeywords[CompleteMove]:
		return CompleteAt(at), nil
	case moveKeywords[AdaptMove]:
		return AdaptAt(at), nil
	}
	if command, ok := strings.CutPrefix(action, commandMarker); ok {
		return commandAt(at, command, ""), nil
	}
	if rest, ok := strings.CutPrefix(action, digestMarker); ok {
		if digest, command, _ := strings.Cut(rest, " "+commandMarker); command != "" {
			return commandMove(at, command, digest)
		}
	}
	if pick, ok := strings.CutPrefix(action, "take "); ok {
		node, from, _ := strings.Cut(strings.TrimPrefix(pick, "at "), " from ")
		return PickAt(at, Pick{node, from}), nil
	}
	if rest, ok := strings.CutPrefix(action, moveKeywords[ActMove]+" "); ok {
		return parseDrivingMove(at, rest)
	}
	return parseFaultMove(at, action)
}

// parseDrivingMove parses the act or fault of a move that ends the script.
func parseDrivingMove(at int, text string) (Move, error) {
	if usermove.Is(text) {
		_, err := usermove.Parse(text)
		return ActAt(at, text), err
	}
	f, err := readMoveFault(text, usermove.Keywords())
	return FaultAt(at, DrivingFaultMove, f), err
}

// parseFaultMove parses a fault after which the script continues, with its keyword if it has one.
func parseFaultMove(at int, text string) (Move, error) {
	text, settles := strings.CutPrefix(text, moveKeywords[SettlingFaultMove]+" ")
	text, lasts := strings.CutPrefix(text, moveKeywords[LastingFaultMove]+" ")
	if usermove.Is(text) {
		return Move{}, fmt.Errorf("the move %s is not a fault, so it needs the word \"do\", as in %s", quote(text), escape(formatMove(ActAt(at, text))))
	}
	f, err := readMoveFault(text, []string{moveKeywords[ActMove], moveKeywords[LastingFaultMove], moveKeywords[SettlingFaultMove], "take"})
	switch {
	case settles:
		return FaultAt(at, SettlingFaultMove, f), err
	case lasts:
		return FaultAt(at, LastingFaultMove, f), err
	}
	return FaultAt(at, FaultMove, f), err
}

// readMoveFault is like [fault.Read] for a move that may also start with one of the other words. If it starts with none, the
// error offers them too.
func readMoveFault(text string, others []string) (fault.Fault, error) {
	f, err := fault.Read(text)
	isFault := slices.ContainsFunc(fault.Words(), func(name string) bool { return strings.HasPrefix(text+" ", name+" ") })
	if err == nil || isFault {
		return f, err
	}
	known := slices.Concat(others, fault.Words())
	words := strings.Split(text, " ")
	meant := cmp.Or(mistake.Nearest(words[0], known), mistake.Nearest(strings.Join(words[:min(2, len(words))], " "), known))
	if meant != "" && meant != words[0] {
		return f, fmt.Errorf("unknown move %s%s", quote(text), mistake.DidYouMean(meant))
	}
	return f, fmt.Errorf("unknown move %s; expected %s", quote(text), mistake.Either(known))
}

// packShellMoves encodes the moves of a shell session for a link. Each is one line, and they are compressed together.
func packShellMoves(moves []Move) string {
	text := []byte("\n") // a session without moves must not encode to an empty value
	for _, m := range moves {
		text = fmt.Appendln(text, formatMove(m))
	}
	return pack(text)
}

// unpackShellMoves reverses packShellMoves.
func unpackShellMoves(value string) (moves []Move, err error) {
	text, err := unpack(value)
	if err != nil {
		return nil, err
	}
	for line := range strings.FieldsFuncSeq(string(text), func(r rune) bool { return r == '\n' }) {
		m, err := parseMove(line)
		if err != nil {
			return nil, err
		}
		if moves = append(moves, m); len(moves) > MaxShellCommands+maxLinkMoves {
			return nil, shellError("error.too_many", "max", MaxShellCommands)
		}
	}
	return moves, nil
}
