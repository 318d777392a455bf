package redis

import (
	"slices"
	"strconv"
)

// A Transaction is a sequence of commands between MULTI and EXEC. Clients send them together, so Lockstep treats them
// as one request, whose reply is that of EXEC.
type Transaction struct {
	// Watched lists the keys that the caller has watched. If those watches have ended with their connection, the
	// transaction is aborted as if a key had changed.
	Watched  []string
	Commands [][]string
}

// Encode returns the transaction as arguments for [Client.Do]. The arguments are "MULTI", the list of watched keys,
// and then each command. Every list is preceded by its length.
func (t Transaction) Encode() []string {
	args := []string{"MULTI"}
	for _, group := range slices.Concat([][]string{t.Watched}, t.Commands) {
		args = append(append(args, strconv.Itoa(len(group))), group...)
	}
	return args
}

// ParseTransaction reverses [Transaction.Encode]. It returns false for any other request.
func ParseTransaction(args []string) (Transaction, bool) {
	if len(args) < 2 || args[0] != "MULTI" {
		return Transaction{}, false
	}
	var groups [][]string
	for rest := args[1:]; len(rest) > 0; {
		n, err := strconv.Atoi(rest[0])
		if err != nil || n < 0 || n >= len(rest) || n == 0 && groups != nil {
			return Transaction{}, false
		}
		groups, rest = append(groups, rest[1:1+n]), rest[1+n:]
	}
	return Transaction{groups[0], groups[1:]}, true
}
