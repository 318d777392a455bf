package scenarios

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
)

var errDamagedLink = errors.New("the data is damaged or truncated; copy the whole link again")

var errInvalidEdition = errors.New("the edition must be a positive integer")

var linkKeys = []string{"lesson", "edition", "scenario", "run", "shell", "lock", "servers", "files", "dialect", "set", "seed", "move", "step"}

// encode returns the link as a string, or an error if it exceeds the size limit.
func (l *link) encode() (string, error) {
	if !l.shell && len(l.moves) > maxLinkMoves {
		return "", fmt.Errorf("the run has too many moves for a link (%d; the limit is %d); share a trace file instead", len(l.moves), maxLinkMoves)
	}
	text := l.String()
	if len(text) > maxLinkBytes {
		return "", fmt.Errorf("the run is too large for a link (%d KiB; the limit is %d); share a trace file instead", len(text)>>10, maxLinkBytes>>10)
	}
	return text, nil
}

func (l *link) String() string {
	var all []string
	add := func(key, value string) {
		if value != "" {
			all = append(all, key+"="+value)
		}
	}
	add("lesson", escape(l.lesson))
	if l.lesson != "" && l.edition > firstEdition {
		add("edition", strconv.Itoa(l.edition))
	}
	add("scenario", escape(l.scenario))
	add("run", pack(l.run))
	add("lock", escape(l.lock))
	if l.adaptsServers {
		add("servers", adaptedServers)
	}
	add("dialect", string(l.dialect))
	for _, value := range l.settings {
		add("set", escape(value))
	}
	if l.seed != 0 {
		add("seed", strconv.FormatUint(l.seed, 10))
	}
	if l.shell {
		add("shell", packShellMoves(l.moves))
	} else {
		for _, m := range l.moves {
			add("move", escape(formatMove(m)))
		}
	}
	add("files", l.packedFiles)
	if l.step > 0 {
		add("step", strconv.Itoa(l.step))
	}
	return strings.Join(all, ",")
}

// escape percent-encodes a value but leaves "=" readable. It also encodes a final period, which could be mistaken for
// the end of a sentence.
func escape(text string) string {
	text = strings.ReplaceAll(url.QueryEscape(text), "%3D", "=")
	if rest, ok := strings.CutSuffix(text, "."); ok {
		return rest + "%2E"
	}
	return text
}

// pack compresses data and encodes it as URL-safe base64.
func pack(data []byte) string {
	if len(data) == 0 {
		return ""
	}
	var b bytes.Buffer
	z, _ := flate.NewWriter(&b, flate.BestCompression)
	z.Write(data)
	z.Close()
	return base64.RawURLEncoding.EncodeToString(b.Bytes())
}

// unpack reverses pack. It returns an error if the data expands beyond the size limit.
func unpack(text string) ([]byte, error) {
	compressed, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return nil, errDamagedLink
	}
	data, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(compressed)), 2*maxLinkBytes+1))
	switch {
	case err != nil:
		return nil, errDamagedLink
	case len(data) > 2*maxLinkBytes:
		return nil, fmt.Errorf("the data expands to more than %d MB", 2*maxLinkBytes>>20)
	}
	return data, nil
}

// IsLink reports whether text is a link rather than a lesson name or a file path.
func IsLink(text string) bool {
	fragment, hash := linkFragment(text)
	key, _, hasValue := strings.Cut(fragment, "=")
	return hash && (fragment == "" || hasValue) || hasValue && slices.Contains(linkKeys, key)
}

// parseLink parses a link, either bare or as part of a URL.
func parseLink(text string) (*link, error) {
	if len(text) > maxLinkBytes {
		return nil, fmt.Errorf("the link is too long (%d KiB; the limit is %d)", len(text)>>10, maxLinkBytes>>10)
	}
	text, _ = linkFragment(text)
	l := &link{}
	for part := range strings.SplitSeq(text, ",") {
		key, value, ok := strings.Cut(part, "=")
		if !slices.Contains(linkKeys, key) || !ok {
			return nil, fmt.Errorf("invalid link field %s; expected KEY=VALUE, where KEY is %s", quote(part), mistake.Either(linkKeys))
		}
		value, err := url.QueryUnescape(value)
		if err == nil {
			err = l.parseField(key, value)
		}
		if err != nil {
			return nil, fmt.Errorf("invalid link field %s: %w", quote(part), err)
		}
		l.fields = append(l.fields, linkField{key, part})
	}
	if size := len(l.lesson) + len(l.scenario) + len(l.run); size == 0 && !l.shell {
		return nil, fmt.Errorf("the link has no lesson, scenario or run; expected %s", linkHint)
	}
	return l, nil
}

// parseField decodes the value of the given key and stores it in l.
func (l *link) parseField(key, value string) (err error) {
	switch key {
	case "lesson":
		l.lesson = value
	case "edition":
		if l.edition, err = strconv.Atoi(value); err != nil || l.edition < firstEdition {
			return errInvalidEdition
		}
	case "scenario":
		l.scenario = value
	case "lock":
		l.lock = value
	case "servers":
		if value != adaptedServers {
			return errors.New("the only value of this field is adapted")
		}
		l.adaptsServers = true
	case "dialect":
		if l.dialect = recipe.Dialect(value); l.dialect != recipe.SQLite {
			return errors.New("the dialect must be sqlite")
		}
	case "run":
		l.run, err = unpack(value)
	case "shell":
		l.shell = true
		l.moves, err = unpackShellMoves(value)
	case "files":
		var files []byte
		if files, err = unpack(value); err == nil {
			l.packedFiles = value
			err = json.Unmarshal(files, &l.files)
		}
	case "set":
		l.settings = append(l.settings, value)
	case "seed":
		if l.seed, err = strconv.ParseUint(value, 10, 64); err != nil {
			return errors.New("the seed must be a positive integer")
		}
	case "step":
		if l.step, err = strconv.Atoi(value); err != nil || l.step < 0 {
			return errors.New("the step must be a positive integer")
		}
	case "move":
		var m Move
		m, err = parseMove(value)
		if len(l.moves) >= maxLinkMoves {
			return fmt.Errorf("a link can have at most %d moves", maxLinkMoves)
		}
		l.moves = append(l.moves, m)
	}
	return err
}
