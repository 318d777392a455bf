// Package wire encodes and decodes the ZooKeeper client protocol.
//
// A frame is a 4-byte length followed by a body. After the connect handshake, each request has a
// header (xid, opcode) and a record, and each reply has a header (xid, zxid, error) and a record.
// Replies arrive in request order and carry no opcode, so the caller must track outstanding
// requests. An xid of -1 marks a watch event.
//
// Records follow zookeeper.jute. Integers are big-endian. Buffers, strings and vectors have a
// 4-byte length prefix, with -1 for null.
//
// Decoders accept the same input as the Java implementation: trailing bytes are ignored, any nonzero
// byte is true, and a count below -1 is an empty vector. They reject only what a server cannot decode
// either, such as a truncated record, a required path that is null, or a multi that mixes reads and
// writes. Validating modes and paths is left to the server. Lengths are checked before allocation, and
// decoded values share no memory with the frame.
//
// Encoders append to a slice and allocate only to grow it. They distinguish null from empty for
// data and ACLs. A nil string list is encoded as empty, because servers and clients cannot handle a
// null list.
package wire
