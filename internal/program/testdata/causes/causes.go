// This program fails to open a client, with the error that the address names.
package main

import (
	"context"
	"fmt"
)

type busyError struct{}

func (busyError) Error() string { return "busy" }
func (busyError) Unwrap() error { return context.DeadlineExceeded }

func main() {
	serve(func(address string) (client, error) {
		if address == "hidden" {
			return client{}, busyError{}
		}
		return client{}, fmt.Errorf("busy: %w", context.DeadlineExceeded)
	})
}
