package redis

import (
	"strconv"
	"strings"
)

// Kind is the type of a [Reply].
type Kind uint8

const (
	Nil     Kind = iota // null reply: no value, or no effect
	Status              // simple string, such as "OK"
	Integer             // signed 64-bit integer
	Bulk                // bulk string
	Failure             // error reply: a code, a space and a message
	Array               // list of replies
)

var kindNames = [...]string{"nil", "status", "integer", "bulk", "error", "array"}

func (k Kind) String() string { return kindNames[k] }

// Reply is a server's reply to one command.
type Reply struct {
	Kind  Kind
	Int   int64   // value of an Integer reply
	Text  string  // text of a Status, Bulk or Failure reply
	Items []Reply // elements of an Array reply
}

// OK is the status reply "OK".
var OK = Reply{Kind: Status, Text: "OK"}

// Number returns an [Integer] reply.
func Number(n int64) Reply { return Reply{Kind: Integer, Int: n} }

// Text returns a [Bulk] reply.
func Text(s string) Reply { return Reply{Kind: Bulk, Text: s} }

// Fail returns a [Failure] reply.
func Fail(e Error) Reply { return Reply{Kind: Failure, Text: string(e)} }

// String formats the reply as redis-cli does, but on one line.
func (r Reply) String() string {
	switch r.Kind {
	case Nil:
		return "(nil)"
	case Integer:
		return "(integer) " + strconv.FormatInt(r.Int, 10)
	case Bulk:
		return strconv.Quote(r.Text)
	case Failure:
		return "(error) " + r.Text
	case Array:
		items := make([]string, len(r.Items))
		for i, item := range r.Items {
			items[i] = item.String()
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	return r.Text
}
