package redisconn

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"strconv"
	"strings"

	"lockstep/internal/redis"
)

// This file reads version 2 of the Redis serialization protocol.

const maxDepth = 1000

// Read reads one RESP value. It returns the parsed value and the raw bytes that encode it. An error reply is returned
// as a value, not as an error.
func Read(in *bufio.Reader) (redis.Reply, []byte, error) {
	var raw bytes.Buffer
	value, err := read(in, &raw, 0)
	return value, raw.Bytes(), err
}

func read(in *bufio.Reader, raw *bytes.Buffer, depth int) (value redis.Reply, err error) {
	line, err := in.ReadString('\n')
	if err != nil {
		return value, err
	}
	raw.WriteString(line)
	text, complete := strings.CutSuffix(line[1:], "\r\n")
	n, numErr := strconv.ParseInt(text, 10, 64)
	switch kind := line[0]; {
	case !complete:
		return value, syntaxError(line, "a line that ends in CR LF")
	case kind == '+':
		return redis.Reply{Kind: redis.Status, Text: text}, nil
	case kind == '-':
		return redis.Fail(redis.Error(text)), nil
	case kind == ':' && numErr == nil:
		return redis.Number(n), nil
	case kind != '$' && kind != '*' || numErr != nil || n < -1:
		return value, syntaxError(line, "a status, an error, an integer, a string or an array")
	case n == -1:
		return value, nil
	case kind == '$':
		start := raw.Len()
		if _, err := io.CopyN(raw, in, n+2); err != nil {
			return value, err
		}
		if text, complete = strings.CutSuffix(string(raw.Bytes()[start:]), "\r\n"); !complete {
			return value, syntaxError(line, "a string of the declared length")
		}
		return redis.Text(text), nil
	case depth == maxDepth:
		return value, syntaxError(line, "less deeply nested arrays")
	}
	for value.Kind = redis.Array; n > 0 && err == nil; n-- {
		var item redis.Reply
		item, err = read(in, raw, depth+1)
		value.Items = append(value.Items, item)
	}
	return value, err
}

// ReadSnapshot reads the snapshot that follows FULLRESYNC on a replication connection, and returns its raw bytes,
// including the header. The snapshot is delimited by either a length or an end marker, and has no final CR LF.
func ReadSnapshot(in *bufio.Reader) ([]byte, error) {
	line, err := in.ReadString('\n')
	if err != nil {
		return nil, err
	}
	raw := bytes.NewBufferString(line)
	if marker, ok := strings.CutPrefix(strings.TrimSpace(line), "$EOF:"); ok {
		for err == nil && !bytes.HasSuffix(raw.Bytes()[len(line):], []byte(marker)) {
			_, err = io.CopyN(raw, in, 1)
		}
		return raw.Bytes(), err
	}
	n, err := strconv.ParseUint(strings.TrimSpace(line[1:]), 10, 63)
	if line[0] != '$' || err != nil {
		return nil, syntaxError(line, "the length of a snapshot")
	}
	_, err = io.CopyN(raw, in, int64(n))
	return raw.Bytes(), err
}

// Strings returns the elements of an array as text.
func Strings(array redis.Reply) []string {
	elems := make([]string, len(array.Items))
	for i, item := range array.Items {
		elems[i] = item.Text
		if item.Kind == redis.Integer {
			elems[i] = strconv.FormatInt(item.Int, 10)
		}
	}
	return elems
}

func syntaxError(found, expected string) error {
	return fmt.Errorf("invalid Redis protocol data %.40q: expected %s", found, expected)
}
