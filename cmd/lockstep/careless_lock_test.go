package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

// carelessLock is a program for "check -- COMMAND". Its lock fails at once, because it ignores that the znode exists.
func carelessLock() {
	clients := map[string]*zk.Conn{}
	for calls := bufio.NewScanner(os.Stdin); calls.Scan(); {
		words := strings.Fields(calls.Text())
		id, call := words[0], words[1]
		if call == "open" {
			conn, _, err := zk.Connect(words[2:], 10*time.Second, zk.WithLogger(log.New(io.Discard, "", 0)))
			if err != nil {
				log.Fatal(err)
			}
			clients[id] = conn
		}
		go func(conn *zk.Conn) {
			switch call {
			case "acquire", "try":
				conn.Create("/lock", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
			case "release":
				conn.Delete("/lock", -1)
			case "close":
				conn.Close()
			}
			fmt.Println("@lockstep", id, "ok")
		}(clients[id])
	}
}
