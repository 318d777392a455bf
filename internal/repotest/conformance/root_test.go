package conformance

import "bytes"

// rootPath is the private root znode of a sequence, as named in steps and on the fake.
const rootPath = "/AaAaAaAaAaAaAaAaAaAaAaAaAaAaAaAaAaAaAaAa"

// nthRootName returns the name of rootPath on the real server in the nth sequence. "Aa" and "BB" have the same Java
// hash code, so all of these names do too.
func nthRootName(n int) []byte {
	name := []byte(rootPath)
	for i := 1; n > 0; i, n = i+2, n/2 {
		if n%2 == 1 {
			copy(name[i:], "BB")
		}
	}
	return name
}

func rename(frame, from, to []byte) []byte { return bytes.ReplaceAll(frame, from, to) }
