package realzk

import "testing"

func TestNewestLeader(t *testing.T) {
	const (
		deposed  = "Zxid: 0x100000009\nMode: leader\n"
		elected  = "Zxid: 0x200000000\nMode: leader\n"
		follower = "Zxid: 0x200000001\nMode: follower\n"
		looking  = "This ZooKeeper instance is not currently serving requests\n"
	)
	for _, c := range []struct {
		outputs []string
		want    int
	}{
		{[]string{deposed, elected, follower}, 1},
		{[]string{elected, follower, deposed}, 0},
		{[]string{"", looking, follower}, unknownLeader},
	} {
		if got := newestLeader(c.outputs); got != c.want {
			t.Errorf("%q: got %d, want %d", c.outputs, got, c.want)
		}
	}
}
