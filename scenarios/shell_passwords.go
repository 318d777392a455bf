package scenarios

import (
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"lockstep/scenarios/internal/zkcli"
)

// A live session in the simulator has its commands as they were typed. Its recording, from which every trace file, link and page
// is made, has no passwords. Instead, the move of an addauth has the digest that the server derives from the password. Only
// files and links can provide that digest: zkCli has no way to authenticate with one.

// movesWithoutPasswords returns the moves to record. A task's setup stays as its file has it, because it identifies the task.
func (s *Shell) movesWithoutPasswords() []Move {
	moves := slices.Clone(s.moves)
	for i := len(s.setupMoves()); i < len(moves); i++ {
		if m := &moves[i]; m.digest == "" {
			m.Command, m.digest = concealLine(m.Command)
		}
	}
	return moves
}

// concealLine applies [zkcli.Conceal] to a line that may address a client.
func concealLine(line string) (command, digest string) {
	_, text := cutClient(line)
	prefix, isSuffix := strings.CutSuffix(line, text)
	if !isSuffix { // only a stored line can have an ending that cutClient removes
		return line, ""
	}
	text, digest = zkcli.Conceal(text)
	return prefix + text, digest
}

// commandsForRealServers returns the commands of the moves, with a password in place of each digest.
func commandsForRealServers(moves []Move) []string {
	var commands, digests []string
	for _, m := range moves {
		commands = append(commands, m.Command)
		digests = append(digests, m.digest)
	}
	return zkcli.StandIns(commands, digests)
}

// encodeDigest returns the stored form of a digest. A user's name may have spaces and control characters, which that form has not.
func encodeDigest(digest string) string { return base64.RawURLEncoding.EncodeToString([]byte(digest)) }

// commandMove returns the move of a stored command. The digest is the result of encodeDigest, or "".
func commandMove(at int, command, digest string) (Move, error) {
	decoded, err := base64.RawURLEncoding.DecodeString(digest)
	if err != nil {
		return Move{}, errors.New("an invalid digest")
	}
	return commandAt(at, command, string(decoded)), nil
}
