package textfile

import (
	"bufio"
	"bytes"
	"io"

	"golang.org/x/text/transform"
)

// Lines decodes a stream as [Decode] decodes a file. It returns each line as soon as its end arrives.
type Lines struct {
	r       *bufio.Reader
	limit   int
	number  int // of the last line returned
	afterCR bool
}

// NewLines returns a reader of the lines in r. Of a longer line, it returns only the first limit bytes, unchecked.
func NewLines(r io.Reader, limit int) *Lines {
	decoded := transform.NewReader(r, &firstLineFlusher{Transformer: newDecoder()})
	return &Lines{r: bufio.NewReader(decoded), limit: limit}
}

// Next returns the next line without its end. It returns the last line, which may be empty, with [io.EOF]. If the line
// is in an unsupported encoding, it returns the bytes of the line and a [*Problem].
func (l *Lines) Next() (string, error) {
	l.number++
	line, err := l.readLine()
	if p := CheckEncoding(line); p != nil && len(line) < l.limit {
		p.Line = l.number
		return line, p
	}
	return line, err
}

// readLine reads up to a CR or LF. It does not wait for an LF after a CR, but skips it on the next call.
func (l *Lines) readLine() (string, error) {
	var line []byte
	for {
		b, err := l.r.ReadByte()
		if err != nil {
			return string(line), err
		}
		endsCRLF := l.afterCR && b == '\n'
		l.afterCR = b == '\r'
		switch {
		case endsCRLF:
		case b == '\r', b == '\n':
			return string(line), nil
		case len(line) < l.limit:
			line = append(line, b)
		}
	}
}

// A firstLineFlusher keeps the decoder from holding back a short first line. The decoder waits for three bytes before it
// produces any, but a user who has only pressed Enter sends no more until the program replies.
type firstLineFlusher struct {
	transform.Transformer
	started bool // the decoder has consumed input
}

func (f *firstLineFlusher) Transform(dst, src []byte, atEOF bool) (nDst, nSrc int, err error) {
	nDst, nSrc, err = f.Transformer.Transform(dst, src, atEOF)
	f.started = f.started || nSrc > 0
	if !f.started && bytes.ContainsAny(src, "\r\n") {
		f.started = true
		return f.Transformer.Transform(dst, src, true)
	}
	return nDst, nSrc, err
}
