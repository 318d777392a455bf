package tracefile

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
)

// source is a buffered reader that tracks the offset and checksum of the bytes consumed. It implements io.ByteReader,
// so gzip does not read past the end of the compressed data.
type source struct {
	reader   io.Reader
	buf      []byte
	pos, end int   // buf[pos:end] is unread
	hashed   int   // buf[:hashed] has been added to sum
	offset   int64 // file offset of buf[0]
	sum      hash.Hash
}

func newSource(r io.Reader) *source {
	return &source{reader: r, buf: make([]byte, 1<<16), sum: sha256.New()}
}

// location describes the current offset for error messages.
func (s *source) location() string { return fmt.Sprintf("byte %d", s.offset+int64(s.pos)) }

// fill refills the buffer if it is empty.
func (s *source) fill() error {
	if s.pos < s.end {
		return nil
	}
	s.checksum()
	s.offset += int64(s.end)
	s.pos, s.end, s.hashed = 0, 0, 0
	for range 100 { // the same limit on empty reads as bufio.Reader
		n, err := s.reader.Read(s.buf)
		if n > 0 {
			s.end = n
			return nil
		}
		if err != nil {
			return err
		}
	}
	return io.ErrNoProgress
}

// checksum returns the checksum of all bytes consumed so far.
func (s *source) checksum() []byte {
	s.sum.Write(s.buf[s.hashed:s.pos])
	s.hashed = s.pos
	return s.sum.Sum(nil)
}

func (s *source) ReadByte() (byte, error) {
	if err := s.fill(); err != nil {
		return 0, err
	}
	s.pos++
	return s.buf[s.pos-1], nil
}

func (s *source) Read(p []byte) (int, error) {
	if err := s.fill(); err != nil {
		return 0, err
	}
	n := copy(p, s.buf[s.pos:s.end])
	s.pos += n
	return n, nil
}

// errLineTooLong is returned by readLine if a line exceeds the limit.
var errLineTooLong = errors.New("the line is too long")

// readLine reads a line of at most limit bytes and returns it without the newline.
func (s *source) readLine(limit int) ([]byte, error) {
	var line []byte
	for {
		if err := s.fill(); err != nil {
			return line, err
		}
		rest := s.buf[s.pos:s.end]
		i := bytes.IndexByte(rest, '\n')
		if i >= 0 {
			rest = rest[:i]
		}
		if len(line)+len(rest) > limit {
			return append(line, rest[:limit-len(line)]...), errLineTooLong
		}
		line = append(line, rest...)
		s.pos += len(rest)
		if i >= 0 {
			s.pos++
			return line, nil
		}
	}
}
