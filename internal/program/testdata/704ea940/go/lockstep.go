// This file connects a lock to "lockstep check". You do not need to edit it.

package main

import (
	"bufio"
	"fmt"
	"os"
	"runtime"
	"strings"
	"time"
)

// A client holds the operations of one client's lock. tryAcquire, holds and close may be nil.
type client struct {
	acquire, release func() error
	tryAcquire       func(timeout time.Duration) (acquired bool, err error)
	holds            func() bool // whether the client still thinks that it holds the lock or leads
	close            func()
}

// serve answers calls until standard input ends.
func serve(open func(address string) (client, error)) {
	fmt.Println("@lockstep where") // announces the optional calls
	fmt.Println("@lockstep holds")
	clients := map[string]*client{}
	opened := map[string]chan struct{}{}
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		words := append(strings.Fields(in.Text()), "")
		id, verb, argument := words[0], words[1], words[2]
		if verb == "where" {
			fmt.Println("@lockstep where", stacks())
			continue
		}
		if verb == "open" {
			clients[id], opened[id] = new(client), make(chan struct{})
		}
		c, ready := clients[id], opened[id]
		if verb == "close" {
			delete(clients, id)
			delete(opened, id)
		}
		go func() {
			answer, err := "ok", error(nil)
			switch {
			case verb == "ping":
			case verb == "open":
				*c, err = open(argument)
				close(ready)
			case verb == "acquire":
				err = c.acquire()
			case verb == "release":
				err = c.release()
			case verb == "try" && c.tryAcquire != nil:
				timeout, _ := time.ParseDuration(argument + "ms")
				var acquired bool
				if acquired, err = c.tryAcquire(timeout); !acquired {
					answer = "timeout"
				}
			case verb == "holds" && c.holds != nil:
				if answer = "no"; c.holds() {
					answer = "yes"
				}
			case verb == "close":
				if <-ready; c.close != nil {
					c.close()
				}
				return
			default:
				answer = "unsupported"
			}
			if err != nil {
				answer = "error " + strings.ReplaceAll(err.Error(), "\n", " ")
			}
			fmt.Println("@lockstep", id, answer)
		}()
	}
}

// stacks describes every goroutine.
func stacks() string {
	records := make([]runtime.StackRecord, runtime.NumGoroutine()+100)
	n, ok := runtime.GoroutineProfile(records)
	if !ok {
		return ""
	}
	var fields []string
	for _, record := range records[:n] {
		label := len(fields)
		fields = append(fields, "thread")
		for frames, more := runtime.CallersFrames(record.Stack()), true; more; {
			var f runtime.Frame
			f, more = frames.Next()
			fields = append(fields, fmt.Sprintf("%s %s:%d", f.Function, f.File, f.Line))
			if strings.HasPrefix(f.Function, "main.serve.func") {
				fields[label] = "call"
			}
		}
	}
	return strings.Join(fields, "\t")
}
