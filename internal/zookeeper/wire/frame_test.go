package wire_test

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"testing/iotest"

	"lockstep/internal/zookeeper/wire"
)

func TestReadFrame(t *testing.T) {
	frames := wire.AppendFrame(wire.AppendFrame(nil, []byte("abc")), nil)
	r := iotest.OneByteReader(bytes.NewReader(frames))
	for _, want := range []string{"abc", ""} {
		if got, err := wire.ReadFrame(r, 3); string(got) != want || err != nil {
			t.Errorf("got %q, %v, want %q", got, err, want)
		}
	}
	if _, err := wire.ReadFrame(r, 3); err != io.EOF {
		t.Errorf("at the end: error %v, want EOF", err)
	}
}

func TestReadFrameErrors(t *testing.T) {
	for _, c := range []struct {
		name, in, want string
	}{
		{"truncated length", "\x00\x00", "unexpected EOF"},
		{"no body", "\x00\x00\x00\x02", "unexpected EOF"},
		{"truncated body", "\x00\x00\x00\x02x", "unexpected EOF"},
		{"negative length", "\xff\xff\xff\xff", "wire: frame of -1 bytes, expected 0 to 1048575"},
		{"one byte too long", "\x00\x10\x00\x00", "wire: frame of 1048576 bytes, expected 0 to 1048575"},
		{"a four-letter word", "ruok", "wire: frame of 1920298859 bytes, expected 0 to 1048575"},
	} {
		_, err := wire.ReadFrame(bytes.NewReader([]byte(c.in)), wire.MaxFrame)
		if err == nil || err.Error() != c.want {
			t.Errorf("%s: error %v, want %q", c.name, err, c.want)
		}
	}
	_, err := wire.ReadFrame(bytes.NewReader([]byte("ruok")), wire.MaxFrame)
	if size, ok := errors.AsType[*wire.FrameSizeError](err); !ok || size.Size != 0x72756f6b || size.Max != wire.MaxFrame {
		t.Errorf("error %#v, want a FrameSizeError with the size as read", err)
	}
}

func TestReadFrameAcceptsMaxFrame(t *testing.T) {
	body, err := wire.ReadFrame(bytes.NewReader(wire.AppendFrame(nil, make([]byte, wire.MaxFrame))), wire.MaxFrame)
	if err != nil || len(body) != wire.MaxFrame {
		t.Errorf("%d bytes, %v, want %d", len(body), err, wire.MaxFrame)
	}
}

// A large length prefix causes no large allocation, and a frame that fits in the buffer causes none at all.
func TestReadFrameAllocatesIncrementally(t *testing.T) {
	truncated := wire.AppendFrame(nil, make([]byte, wire.MaxFrame))[:100]
	m := &maxReadRecorder{Reader: bytes.NewReader(truncated)}
	wire.ReadFrameInto(nil, m, wire.MaxFrame)
	if m.maxLen > 8<<10 {
		t.Errorf("allocated %d bytes for a truncated frame", m.maxLen)
	}
	frame, r := wire.AppendFrame(nil, []byte("abc")), bytes.NewReader(nil)
	buf := make([]byte, 0, 8)
	if n := testing.AllocsPerRun(100, func() {
		r.Reset(frame)
		if buf, _ = wire.ReadFrameInto(buf, r, 3); string(buf) != "abc" {
			t.Fatalf("got %q", buf)
		}
	}); n > 0 {
		t.Errorf("%v allocations for a frame that fits", n)
	}
}

// maxReadRecorder records the size of the largest buffer passed to Read.
type maxReadRecorder struct {
	io.Reader
	maxLen int
}

func (m *maxReadRecorder) Read(p []byte) (int, error) {
	m.maxLen = max(m.maxLen, len(p))
	return m.Reader.Read(p)
}
