package remote

import (
	"fmt"
	"strconv"
	"strings"
)

// Server identifies a server of an ensemble by number, such as "zk1", or by its current role.
type Server string

const (
	Leader   Server = "leader"
	Follower Server = "follower" // the follower with the lowest number
)

// Numbered returns the Server with number n, starting at 1.
func Numbered(n int) Server { return Server(fmt.Sprint("zk", n)) }

// ParseServer parses a server name such as "2", "zk2", "leader" or "follower".
func ParseServer(s string) (Server, error) {
	lower := strings.ToLower(s)
	switch Server(lower) {
	case Leader, Follower:
		return Server(lower), nil
	}
	digits := strings.TrimPrefix(lower, "zk")
	n, err := strconv.Atoi(digits)
	if err != nil || n < 1 || n > 99 || strings.HasPrefix(digits, "+") {
		return "", fmt.Errorf("%q: expected leader, follower or a server number such as 2 or zk2", s)
	}
	return Numbered(n), nil
}

// number returns the server's number, or 0 if s is a role.
func (s Server) number() int {
	n, _ := strconv.Atoi(strings.TrimPrefix(string(s), "zk"))
	return n
}
