package zkcli

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/fakezk/zkcore"
)

// concealed replaces a secret in a saved command of the simulator. Unlike the asterisks of [Redact], it does not mean that a
// replay may have another result.
const concealed = "..."

// Conceal returns a command without its passwords. If the command adds a digest identity, Conceal also returns that identity
// as user:hash. Given both, [Terminal.RunConcealed] has the same effect on a simulated server as the original command.
func Conceal(line string) (command, digest string) {
	words := Split(line)
	if len(words) == 0 || isRedacted(line) {
		return line, ""
	}
	c := find(words[0])
	if c == nil { // a misspelled command has no effect, so anything that resembles a password can go
		return maskSecrets(line, concealed), ""
	}
	a, err := c.options.parse(words[1:])
	if c.name == "addauth" {
		return concealCredentials(line, a.operands, err == nil)
	}
	position, takesACL := aclPositions[c.name]
	if !takesACL {
		return line, ""
	}
	return replaceWords(line, func(word string) string {
		isPathOrData := err == nil && slices.Contains(a.operands[:min(position, len(a.operands))], word)
		if isPathOrData {
			return word
		}
		return concealACL(word)
	}), ""
}

// aclPositions holds the index of the ACL among the operands of each command that takes one.
var aclPositions = map[string]int{"create": 2, "setAcl": 1}

// replaceWords returns a line in which each argument is replaced. It keeps the spacing and the quotes.
func replaceWords(line string, replace func(word string) string) string {
	var b strings.Builder
	copied := 0
	for _, match := range wordPattern.FindAllStringSubmatchIndex(line, -1)[1:] {
		start, end := match[2], match[3]
		if line[start] == '"' || line[start] == '\'' {
			start++
			end--
		}
		b.WriteString(line[copied:start])
		b.WriteString(replace(line[start:end]))
		copied = end
	}
	return b.String() + line[copied:]
}

// concealCredentials implements Conceal for addauth. It keeps only the scheme and the user, because a password may have
// spaces or be in the wrong place.
func concealCredentials(line string, operands []string, isValid bool) (command, digest string) {
	hasDigest := isValid && len(operands) > 1 && operands[0] == "digest"
	credentials := ""
	if hasDigest {
		credentials = operands[1]
		if !strings.Contains(credentials, ":") { // ZooKeeper takes the whole word for the user's name
			credentials = concealed + ":" + credentials
		}
		digest = zkcore.Digest(credentials)
	}
	hasKeptUser := false
	command = replaceWords(line, func(word string) string {
		user, _, hasPassword := strings.Cut(word, ":")
		switch {
		case word == "--", word == "digest", word == "ip":
			return word
		case !isValid && strings.HasPrefix(word, "-"): // it must remain an unknown option
			return "-" + concealed
		case hasKeptUser:
			return concealed
		case hasPassword:
			hasKeptUser = true
			return user + ":" + concealed
		case hasDigest:
			hasKeptUser = true
			return concealed + ":" + concealed
		}
		return concealed
	})
	if command == line { // it has no password, or was concealed before
		return line, ""
	}
	return command, digest
}

// hashPattern matches a SHA-1 hash in base64.
var hashPattern = regexp.MustCompile(`^[A-Za-z0-9+/]{27}=$`)

// concealACL removes the passwords from a list of ACL entries, without changing whom it admits. The scheme auth ignores its id,
// and an id of the scheme digest admits nobody unless it has a hash.
func concealACL(acl string) string {
	entries := strings.Split(acl, ",")
	for i, entry := range entries {
		fields := strings.Split(entry, ":")
		scheme := strings.ToLower(fields[0])
		if scheme != "auth" && scheme != "digest" {
			continue
		}
		for j := 2; j < len(fields); j++ { // after the scheme and the user
			switch field := fields[j]; {
			case j == len(fields)-1:
				fields[j] = concealPermissions(field)
			case scheme == "digest" && hashPattern.MatchString(field):
			case field != "":
				fields[j] = concealed
			}
		}
		entries[i] = strings.Join(fields, ":")
	}
	return strings.Join(entries, ",")
}

// concealPermissions handles the last field of an ACL entry, which is the password if the permissions were forgotten. It keeps
// the permissions that zkCli finds in it.
func concealPermissions(field string) string {
	if strings.Trim(field, "cdrwa") == "" {
		return field
	}
	var text strings.Builder
	text.WriteString(concealed)
	for _, p := range permissions {
		if strings.ContainsRune(field, p.letter) {
			text.WriteRune(p.letter)
		}
	}
	return text.String()
}

// StandIns returns commands that [Conceal] has returned, given their digests, in a form that has the same effect on a real
// server. Such a server accepts only passwords, so each hash serves as one, and ACLs get the hash of that.
func StandIns(commands, digests []string) []string {
	var pairs []string
	for _, digest := range digests {
		if digest != "" {
			pairs = append(pairs, "digest:"+digest, "digest:"+zkcore.Digest(digest))
		}
	}
	inACLs := strings.NewReplacer(pairs...)
	result := make([]string, len(commands))
	for i, command := range commands {
		result[i] = inACLs.Replace(command)
		if user, _, hasDigest := strings.Cut(digests[i], ":"); hasDigest {
			result[i] = strings.Replace(command, user+":"+concealed, digests[i], 1)
		}
	}
	return result
}
