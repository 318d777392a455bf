package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"lockstep/zk"
)

// A decoder reads the fields of a record in order. After the first error, every read returns a zero value and consumes
// nothing, so the caller can read a whole record and check for an error once.
type decoder struct {
	record string // name of the record, for error messages
	body   []byte
	off    int // offset of the next unread byte
	err    *Error

	allowNull bool // whether a null is tolerated where a string or a list of strings is required
	sawNull   bool // whether nonNullString has read a null string
}

func (d *decoder) fail(field string, offset int, format string, args ...any) {
	if d.err == nil {
		d.err = &Error{d.record, field, offset, fmt.Sprintf(format, args...)}
	}
}

// finish returns the decoded value v, or the zero value and the error if d has failed.
func finish[T any](d *decoder, v T) (T, error) {
	if d.err != nil {
		var zero T
		return zero, d.err
	}
	return v, nil
}

func (d *decoder) remaining() int { return len(d.body) - d.off }

// take consumes and returns n bytes, or returns nil after an error. The result aliases the body.
func (d *decoder) take(field string, n int) []byte {
	if d.err != nil {
		return nil
	}
	if n > d.remaining() {
		d.fail(field, d.off, "%d bytes left, expected %d", d.remaining(), n)
		return nil
	}
	b := d.body[d.off : d.off+n]
	d.off += n
	return b
}

func (d *decoder) bool(field string) bool {
	b := d.take(field, 1)
	return b != nil && b[0] != 0
}

func (d *decoder) int32(field string) int32 {
	if b := d.take(field, 4); b != nil {
		return int32(binary.BigEndian.Uint32(b))
	}
	return 0
}

func (d *decoder) int64(field string) int64 {
	if b := d.take(field, 8); b != nil {
		return int64(binary.BigEndian.Uint64(b))
	}
	return 0
}

// buffer reads a buffer, returning nil for null. The result aliases the body.
func (d *decoder) buffer(field string) []byte {
	offset := d.off
	switch n := d.int32(field); {
	case n == -1:
		return nil
	case n < 0:
		d.fail(field, offset, "length %d, expected -1 or more", n)
		return nil
	default:
		return d.take(field, int(n))
	}
}

// bytes reads a buffer and returns a copy.
func (d *decoder) bytes(field string) []byte { return bytes.Clone(d.buffer(field)) }

// string reads a string. Null decodes as "", because package zk cannot represent a null string.
func (d *decoder) string(field string) string { return string(d.buffer(field)) }

// nonNullString reads a string. Null is an error unless d.allowNull is set.
func (d *decoder) nonNullString(field string) string {
	offset := d.off
	b := d.buffer(field)
	if b == nil && d.err == nil {
		if !d.allowNull {
			d.fail(field, offset, "null, expected a string")
		}
		d.sawNull = true
	}
	return string(b)
}

// nullAhead reports whether a null string or buffer comes next.
func (d *decoder) nullAhead() bool {
	return d.remaining() >= 4 && int32(binary.BigEndian.Uint32(d.body[d.off:])) == -1
}

// count reads the length of a vector whose elements take at least size bytes each. Decoding fails if the rest of the
// body is too short for that many elements. A negative length is returned as 0, and null reports whether the length is
// -1.
func (d *decoder) count(field string, size int) (n int, null bool) {
	offset := d.off
	n = int(d.int32(field))
	if n < 0 {
		return 0, n == -1
	}
	if limit := d.remaining() / size; n > limit {
		d.fail(field, offset, "%d elements, expected at most %d in the %d bytes left", n, limit, d.remaining())
		return 0, false
	}
	return n, false
}

func (d *decoder) strings(field string) []string {
	offset := d.off
	n, null := d.count(field, 4)
	if null && !d.allowNull {
		d.fail(field, offset, "null, expected a list")
	}
	list := make([]string, 0, n)
	for range n {
		list = append(list, d.nonNullString(field))
	}
	return list
}

// acl reads an ACL, returning nil for null.
func (d *decoder) acl(field string) []zk.ACL {
	n, null := d.count(field, 12)
	if null {
		return nil
	}
	list := make([]zk.ACL, 0, n)
	for range n {
		a := zk.ACL{Perms: zk.Perm(d.int32(field)), Scheme: d.string(field)}
		switch a.Scheme {
		case "world", "digest", "ip": // servers fail on a null ID for these schemes
			a.ID = d.nonNullString(field)
		default: // the "auth" scheme refers to the caller and needs no ID
			a.ID = d.string(field)
		}
		list = append(list, a)
	}
	return list
}

// identities reads the body of a whoAmI reply: ACL entries without permissions.
func (d *decoder) identities(field string) []zk.ACL {
	offset := d.off
	n, null := d.count(field, 8)
	if null {
		d.fail(field, offset, "null, expected a list")
	}
	list := make([]zk.ACL, 0, n)
	for range n {
		list = append(list, zk.ACL{Scheme: d.string(field), ID: d.string(field)})
	}
	return list
}

func (d *decoder) stat() zk.Stat {
	return zk.Stat{
		Czxid:          d.int64("czxid"),
		Mzxid:          d.int64("mzxid"),
		Ctime:          d.int64("ctime"),
		Mtime:          d.int64("mtime"),
		Version:        d.int32("version"),
		Cversion:       d.int32("cversion"),
		Aversion:       d.int32("aversion"),
		EphemeralOwner: d.int64("ephemeralOwner"),
		DataLength:     d.int32("dataLength"),
		NumChildren:    d.int32("numChildren"),
		Pzxid:          d.int64("pzxid"),
	}
}
