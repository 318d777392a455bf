package view_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A deposit is lost if the final balance does not build on it, in any interleaving of reads and writes.
func TestAccountLostDeposits(t *testing.T) {
	for _, c := range []struct{ name, accesses, want string }{
		{"no accesses", "", "none"},
		{"read without write", "c1 reads", "100 of 100"},
		{"sequential deposits", "c1 reads, c1 adds 50, c2 reads, c2 adds 20", "170 of 170"},
		{"concurrent deposits, c1 writes last", "c1 reads, c2 reads, c2 adds 20, c1 adds 50", "150 of 170, c2 lost 20"},
		{"concurrent deposits, c2 writes last", "c1 reads, c2 reads, c1 adds 50, c2 adds 20", "120 of 170, c1 lost 50"},
		{"write refused", "c1 reads, c2 reads, c2 adds 20, c1 may not write", "120 of 120, c1 refused"},
		{"read refused", "c2 reads, c2 adds 20, c1 may not read", "120 of 120, c1 refused"},
		{"two deposits lost", "c1 reads, c2 reads, c2 adds 20, c3 reads, c3 adds 20, c1 adds 50", "150 of 190, c2 lost 20, c3 lost 20"},
		{"later write restores a lost deposit", "c1 reads, c2 reads, c2 adds 20, c3 reads, c1 adds 50, c3 adds 20", "140 of 190, c1 lost 50"},
		{"second deposit lost", "c1 reads, c1 adds 50, c2 reads, c1 reads, c1 adds 50, c2 adds 20", "170 of 220, c1 lost 50"},
		{"read after write", "c1 reads, c1 adds 50, c2 reads", "150 of 150"},
	} {
		tr := trace.New(true)
		for _, name := range []string{"c1", "c2", "c3"} {
			tr.AddNode(name, trace.Process)
		}
		resource := tr.AddNode("account", trace.Resource)
		balance, read := int64(100), map[trace.Node]int64{}
		for access := range strings.SplitSeq(c.accesses, ", ") {
			if access == "" {
				continue
			}
			var name, verb, amount string
			fmt.Sscan(access, &name, &verb, &amount)
			n, _ := tr.NodeNamed(name)
			m := trace.Msg{Class: trace.Accessed, Op: trace.Set}
			if verb == "reads" || strings.HasSuffix(access, "read") {
				m.Op = trace.Get
			}
			switch verb {
			case "reads":
				read[n] = balance
			case "adds":
				added, _ := strconv.ParseInt(amount, 10, 64)
				balance = read[n] + added
			case "may":
				m.Err = "stale"
			}
			m.Number = balance
			tr.Add(&trace.Event{Kind: trace.Send, Node: resource, Peer: n, Cause: -1, Msg: m})
		}
		got := "none"
		if a := view.AccountAt(tr, tr.Len()); a != nil {
			got = fmt.Sprintf("%d of %d", a.Holds, a.Due)
			sum := int64(0)
			for _, s := range a.Shares {
				sum += s.Lost
				if s.Lost != 0 {
					got += fmt.Sprintf(", %s lost %d", tr.Name(s.Node), s.Lost)
				}
				if s.Refused {
					got += ", " + tr.Name(s.Node) + " refused"
				}
			}
			if sum != a.Lost() {
				t.Errorf("%s: Lost() = %d, but the shares add up to %d", c.name, a.Lost(), sum)
			}
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
		if before := view.AccountAt(tr, 0); before != nil {
			t.Errorf("%s: got an account before the first access: %+v", c.name, before)
		}
	}
}
