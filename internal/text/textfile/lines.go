package textfile

import (
	"bufio"
	"fmt"
	"io"
)

// Lines decodes a stream as [Decode] decodes a file. It returns each line as soon as its end arrives.
type Lines struct {
	r       *bufio.Reader
	limit   int
	number  int    // of the last line returned
	bom     string // the byte order mark if the stream is UTF-16
	afterCR bool
}

// NewLines returns a reader of the lines in r. Of a longer line, it returns only the first limit bytes, unchecked.
func NewLines(r io.Reader, limit int) *Lines { return &Lines{r: bufio.NewReader(r), limit: limit} }

// Next returns the next line without its end. It returns the last line, which may be empty, with [io.EOF]. If the line
// is in an unsupported encoding, it returns the bytes of the line and a [*Problem].
func (l *Lines) Next() (string, error) {
	l.number++
	if l.number == 1 {
		l.readBOM()
	}
	data, err := l.readLine()
	line := Decode(l.bom + string(data))
	if p := checkEncoding(line); p != nil && len(data) < l.limit {
		p.Line = l.number
		return line, p
	}
	return line, err
}

func (l *Lines) readBOM() {
	if first, _ := l.r.Peek(1); len(first) == 0 || first[0] < 0xfe { // do not wait for a second byte needlessly
		return
	}
	if start, _ := l.r.Peek(2); string(start) == littleEndianBOM || string(start) == bigEndianBOM {
		l.bom = string(start)
		l.r.Discard(2)
	}
}

// readLine reads code units up to a CR or LF.
func (l *Lines) readLine() (data []byte, err error) {
	cr, lf := "\r", "\n"
	switch l.bom {
	case littleEndianBOM:
		cr, lf = "\r\x00", "\n\x00"
	case bigEndianBOM:
		cr, lf = "\x00\r", "\x00\n"
	}
	for {
		unit, err := l.r.Peek(len(lf))
		l.r.Discard(len(unit))
		endsCRLF := l.afterCR && string(unit) == lf
		l.afterCR = string(unit) == cr
		switch {
		case endsCRLF:
		case l.afterCR, string(unit) == lf:
			return data, nil
		case len(data) < l.limit:
			data = append(data, unit...)
		}
		if err != nil {
			return data, err
		}
	}
}

func (p *Problem) Error() string { return fmt.Sprintf("%d:%d: %s", p.Line, p.Column, p.Message) }
