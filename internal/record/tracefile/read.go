package tracefile

import (
	"bufio"
	"compress/flate"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"lockstep/trace"
)

// Read reads a trace file of the current or any earlier version. It returns the trace and the metadata that was passed
// to [Write]. If the file is invalid, the error is an *[Error].
func Read(r io.Reader) (*trace.Trace, json.RawMessage, error) { return read(r, defaultLimits) }

func read(r io.Reader, lim limits) (*trace.Trace, json.RawMessage, error) {
	s := newSource(r)
	version, err := readMagic(s)
	if err != nil {
		return nil, nil, err
	}
	line, err := s.readLine(maxHeaderSize)
	if errors.Is(err, errLineTooLong) {
		return nil, nil, &Error{headerLocation, fmt.Sprintf("more than %d bytes", maxHeaderSize), "a JSON header"}
	}
	if err != nil {
		return nil, nil, truncationError(headerLocation, err, "a JSON header")
	}
	h, err := parseHeader(line, version)
	if err != nil {
		return nil, nil, err
	}
	t, err := h.newTrace()
	if err != nil {
		return nil, nil, err
	}
	if err := readCompressed(s, h, t, lim); err != nil {
		return nil, nil, err
	}
	if err := readTrailer(s); err != nil {
		return nil, nil, err
	}
	t.Legacy = version < 3
	t.SQLite = !slices.Contains(h.Names.KeyKind, trace.HeldLock.String()) // this kind came with the model of PostgreSQL
	return t, h.Metadata, nil
}

// readMagic reads the first line and returns the format version. It returns an error if the input is not a trace file
// or its version is unsupported.
func readMagic(s *source) (version int, err error) {
	const location = "line 1"
	expected := fmt.Sprintf("%q", magic+strconv.Itoa(Version))
	line, err := s.readLine(len(magic) + 20)
	text, hasMagic := strings.CutPrefix(string(line), magic)
	version, parseErr := strconv.Atoi(text)
	switch {
	case err == nil && hasMagic && parseErr == nil && version > Version:
		return 0, &Error{location, fmt.Sprintf("format %d requires a newer version of Lockstep", version),
			fmt.Sprintf("format %d or earlier", Version)}
	case err == nil && hasMagic && parseErr == nil && version > 0:
		return version, nil
	case err == nil || errors.Is(err, errLineTooLong):
		return 0, &Error{location, quote(string(line)), expected + " at the start of a trace file"}
	case len(line) > 0 && errors.Is(err, io.EOF):
		return 0, &Error{location, quote(string(line)) + " followed by end of file", expected + " at the start of a trace file"}
	}
	return 0, truncationError(location, err, expected+" at the start of a trace file")
}

func readCompressed(s *source, h *header, t *trace.Trace, lim limits) error {
	begin := s.location()
	compressed, err := gzip.NewReader(s)
	if err != nil {
		return gzipError(begin, err)
	}
	compressed.Multistream(false)
	in := bufio.NewReaderSize(compressed, 1<<16)
	err = readEvents(in, h, newDecoder(h, t, lim))
	if err == nil {
		// gzip verifies its checksum only when it reaches the end of the stream.
		if _, err = in.ReadByte(); err == nil {
			return &Error{s.location(), "unexpected data after the last event", "the end of the compressed events"}
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return gzipError(s.location(), err)
}

// gzipError converts an error caused by corrupt or truncated compressed data into an [Error].
func gzipError(location string, err error) error {
	_, isCorrupt := errors.AsType[flate.CorruptInputError](err)
	if isCorrupt || errors.Is(err, gzip.ErrHeader) || errors.Is(err, gzip.ErrChecksum) {
		return &Error{location, "corrupt data (" + err.Error() + ")", "gzip-compressed events"}
	}
	return truncationError(location, err, "more compressed events")
}

// readEvents decodes all event records into the decoder's trace, and checks that their number matches the header.
func readEvents(in *bufio.Reader, h *header, d *decoder) error {
	total := 0
	for n := 0; ; n++ {
		d.location = func(pos int) string { return fmt.Sprintf("event %d (byte %d of the events)", n, total+pos) }
		length, size, err := readLength(in)
		switch {
		case err != nil:
			return noEOF(err)
		case length > maxRecordSize:
			return &Error{d.location(0), "event too large", fmt.Sprintf("at most %d bytes", maxRecordSize)}
		case length == 0 && n == h.Events:
			return nil
		case length == 0:
			return &Error{d.location(0), "too few events", fmt.Sprintf("%d events, as declared in the header", h.Events)}
		case n == h.Events:
			return &Error{d.location(0), "too many events", fmt.Sprintf("%d events, as declared in the header", h.Events)}
		}
		total += size
		if err := d.fill(in, length); err != nil {
			return noEOF(err)
		}
		if err := d.record(n); err != nil {
			return err
		}
		total += length
		if total > d.limits.bytes {
			return &Error{d.location(0), "too much event data", fmt.Sprintf("at most %d bytes in total", d.limits.bytes)}
		}
	}
}

// readLength reads the varint length of a record, and also returns the varint's size in bytes. A varint of more than
// four bytes exceeds any valid length, so it is reported as too large without being read to the end.
func readLength(in io.ByteReader) (length, size int, err error) {
	for size < 4 {
		b, err := in.ReadByte()
		if err != nil {
			return 0, size, err
		}
		length |= int(b&0x7f) << (7 * size)
		size++
		if b < 0x80 {
			return length, size, nil
		}
	}
	return maxRecordSize + 1, size, nil
}

// noEOF converts io.EOF to io.ErrUnexpectedEOF.
func noEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

// readTrailer reads the last line and verifies its checksum of the preceding bytes.
func readTrailer(s *source) error {
	sum := fmt.Sprintf("%x", s.checksum())
	location := s.location()
	const expected = "a final checksum line"
	last := make([]byte, len(trailerPrefix)+len(sum)+1)
	if _, err := io.ReadFull(s, last); err != nil {
		return truncationError(location, err, expected)
	}
	text, ok := strings.CutPrefix(string(last), trailerPrefix)
	text, complete := strings.CutSuffix(text, "\n")
	switch {
	case !ok || !complete:
		return &Error{location, quote(string(last)), expected}
	case text != sum:
		return &Error{location, "wrong checksum " + quote(text), sum + " (the file is corrupt)"}
	}
	switch _, err := s.ReadByte(); {
	case err == nil:
		return &Error{location, "unexpected data after the last line", "the end of the file"}
	case !errors.Is(err, io.EOF):
		return err
	}
	return nil
}
