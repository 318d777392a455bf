package zk

import "fmt"

// GoString prints the operations instead of their addresses, so that equal requests print alike.
func (r *MultiRequest) GoString() string {
	var ops []byte
	for _, op := range r.Ops {
		ops = fmt.Appendf(ops, "%#v,", op)
	}
	return fmt.Sprintf("&zk.MultiRequest{Ops:[]zk.Request{%s}}", ops)
}

// GoString prints the results instead of their addresses, so that equal replies print alike.
func (r *MultiReply) GoString() string {
	var results []byte
	for _, result := range r.Results {
		results = fmt.Appendf(results, "{Op:%d, Err:%d, Reply:%#v},", result.Op, result.Err, result.Reply)
	}
	return fmt.Sprintf("&zk.MultiReply{Results:[]zk.Result{%s}}", results)
}

// AnyVersion makes a write unconditional.
const AnyVersion = -1

// VersionOf returns the data version that a request requires, or [AnyVersion].
func VersionOf(r Request) int32 {
	switch r := r.(type) {
	case *SetDataRequest:
		return r.Version
	case *DeleteRequest:
		return r.Version
	case *CheckRequest:
		return r.Version
	}
	return AnyVersion
}
