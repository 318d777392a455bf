package wire

import (
	"encoding/binary"
	"fmt"
	"io"
	"slices"
)

// MaxFrame is the size in bytes of the largest body that ZooKeeper's servers accept by default (jute.maxbuffer,
// 0xfffff). Replies may be larger, because a server does not limit what it sends.
const MaxFrame = 1<<20 - 1

// FrameSizeError reports a frame whose length is negative or exceeds the limit. The rest of the stream cannot be read,
// so servers and clients close the connection.
type FrameSizeError struct {
	Size int32 // length prefix that was read
	Max  int
}

func (e *FrameSizeError) Error() string {
	return fmt.Sprintf("wire: frame of %d bytes, expected 0 to %d", e.Size, e.Max)
}

// ReadFrame reads one frame and returns its body, which may be at most limit bytes long. It returns io.EOF if the
// stream ends between frames, and io.ErrUnexpectedEOF if it ends within one.
func ReadFrame(r io.Reader, limit int) ([]byte, error) { return ReadFrameInto(nil, r, limit) }

// ReadFrameInto is like [ReadFrame] but reuses the storage of buf. It grows the buffer as data arrives, instead of
// trusting the length prefix.
func ReadFrameInto(buf []byte, r io.Reader, limit int) ([]byte, error) {
	buf = slices.Grow(buf[:0], 4)
	head := buf[:4]
	if _, err := io.ReadFull(r, head); err != nil {
		return nil, err
	}
	size := int32(binary.BigEndian.Uint32(head))
	if size < 0 || int64(size) > int64(limit) {
		return nil, &FrameSizeError{size, limit}
	}
	for have := 0; have < int(size); have = len(buf) {
		chunk := min(int(size)-have, max(cap(buf), initialChunk))
		buf = slices.Grow(buf, chunk)[:have+chunk]
		if _, err := io.ReadFull(r, buf[have:]); err != nil {
			if err == io.EOF {
				err = io.ErrUnexpectedEOF
			}
			return nil, err
		}
	}
	return buf, nil
}

// initialChunk is the number of bytes that ReadFrameInto will allocate before any of the body has arrived.
const initialChunk = 4 << 10

// AppendFrame appends body as one frame.
func AppendFrame(dst, body []byte) []byte {
	dst = appendInt32(dst, int32(len(body)))
	return append(dst, body...)
}
