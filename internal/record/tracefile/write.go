package tracefile

import (
	"bufio"
	"compress/gzip"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"lockstep/trace"
)

// magic is the prefix of the first line. The format version follows it.
const magic = "lockstep trace "

// trailerPrefix is the prefix of the last line. The hexadecimal checksum follows it.
const trailerPrefix = "\nend sha256 "

// Write writes t to w as a trace file. The trace must have kept its events. about is the caller's metadata, which is
// stored in the header as JSON. The command "lockstep play" opens only files whose metadata has a scenario; see
// [lockstep/scenarios.Recording.SaveTrace].
func Write(w io.Writer, t *trace.Trace, about any) error {
	if !t.Kept() {
		return errors.New("the events of this run were not kept")
	}
	if t.Len() > MaxEvents {
		return fmt.Errorf("the run has %d events, but a trace file holds at most %d", t.Len(), MaxEvents)
	}
	h, err := newHeader(t, about)
	if err != nil {
		return err
	}
	line, err := h.marshal()
	if err != nil {
		return err
	}
	sum := sha256.New()
	out := bufio.NewWriterSize(io.MultiWriter(w, sum), 1<<16)
	fmt.Fprintf(out, "%s%d\n%s", magic, Version, line)
	compressed, _ := gzip.NewWriterLevel(out, gzip.BestSpeed)
	if err := writeEvents(compressed, t); err != nil {
		return err
	}
	if err := compressed.Close(); err != nil {
		return err
	}
	if err := out.Flush(); err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s%x\n", trailerPrefix, sum.Sum(nil))
	return err
}

func writeEvents(w io.Writer, t *trace.Trace) error {
	out := bufio.NewWriterSize(w, 1<<16)
	enc, events := newEncoder(), t.Cursor()
	var length []byte
	total := 0
	for n := range t.Len() {
		e := events.At(n)
		record, err := enc.record(&e)
		if err != nil {
			return err
		}
		length = binary.AppendUvarint(length[:0], uint64(len(record)))
		total += len(length) + len(record)
		if total > defaultLimits.bytes {
			return fmt.Errorf("the events take more than %d bytes", defaultLimits.bytes)
		}
		out.Write(length)
		if _, err := out.Write(record); err != nil {
			return err
		}
	}
	out.WriteByte(0)
	return out.Flush()
}
