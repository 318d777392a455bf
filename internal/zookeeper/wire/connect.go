package wire

// AppendConnectRequest appends the encoding of a connect request, which is the body of a client's first frame.
func AppendConnectRequest(dst []byte, r *ConnectRequest) []byte {
	dst = appendInt32(dst, r.Protocol)
	dst = appendInt64(dst, r.LastZxid)
	return appendSession(dst, r.Timeout, r.Session, r.Password[:], r.ReadOnly, r.NoReadOnly)
}

// DecodeConnectRequest decodes a connect request, which is the body of a client's first frame.
func DecodeConnectRequest(body []byte) (*ConnectRequest, error) {
	d := decoder{record: "connect request", body: body}
	r := &ConnectRequest{
		Protocol: d.int32("protocol version"),
		LastZxid: d.int64("last zxid seen"),
		Timeout:  d.int32("timeout"),
		Session:  d.int64("session id"),
		Password: d.password(),
	}
	r.ReadOnly, r.NoReadOnly = d.readOnly()
	return finish(&d, r)
}

// AppendConnectReply appends the encoding of a connect reply, which is the body of a server's first frame.
func AppendConnectReply(dst []byte, r *ConnectReply) []byte {
	dst = appendInt32(dst, r.Protocol)
	return appendSession(dst, r.Timeout, r.Session, r.Password[:], r.ReadOnly, r.NoReadOnly)
}

// DecodeConnectReply decodes a connect reply, which is the body of a server's first frame.
func DecodeConnectReply(body []byte) (*ConnectReply, error) {
	d := decoder{record: "connect reply", body: body}
	r := &ConnectReply{
		Protocol: d.int32("protocol version"),
		Timeout:  d.int32("timeout"),
		Session:  d.int64("session id"),
		Password: d.password(),
	}
	r.ReadOnly, r.NoReadOnly = d.readOnly()
	return finish(&d, r)
}

// password reads a session password. A password that is not 16 bytes long decodes as all zeros, which no server issues.
// That does not change the outcome: such a password cannot match any session, and servers ignore the password when a
// client requests a new session.
func (d *decoder) password() (p [16]byte) {
	if b := d.buffer("password"); len(b) == len(p) {
		copy(p[:], b)
	}
	return p
}

// readOnly reads the optional last byte of a connect request or reply. It was added in ZooKeeper 3.4, and older peers
// neither send nor expect it.
func (d *decoder) readOnly() (readOnly, absent bool) {
	if d.remaining() == 0 {
		return false, true
	}
	return d.bool("read-only"), false
}

// appendSession appends the trailing fields that a connect request and a connect reply have in common.
func appendSession(dst []byte, timeout int32, session int64, password []byte, readOnly, noReadOnly bool) []byte {
	dst = appendInt32(dst, timeout)
	dst = appendInt64(dst, session)
	dst = appendBuffer(dst, password)
	if noReadOnly {
		return dst
	}
	return appendBool(dst, readOnly)
}
