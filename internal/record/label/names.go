package label

import (
	"strconv"
	"strings"
)

// ZnodeName returns the name by which a znode is shown: the last element of its path, or "/" for the root.
func ZnodeName(path string) string {
	if path == "/" {
		return path
	}
	return path[strings.LastIndexByte(path, '/')+1:]
}

// SessionID formats a session ID as ZooKeeper does in its logs.
func SessionID(id int64) string { return "0x" + strconv.FormatUint(uint64(id), 16) }

// RowLock returns the name of the database's lock on a row.
func RowLock(row string) string { return "row(" + row + ")" }

// ListPrefix marks a trace.Proc.WaitOn value as the name of a Redis list rather than a channel.
const ListPrefix = "list "

// ListWait returns the value of trace.Proc.WaitOn for a client that is blocked on the given Redis list.
func ListWait(list string) string { return ListPrefix + list }
