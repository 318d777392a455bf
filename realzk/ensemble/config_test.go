package ensemble

import (
	"strings"
	"testing"
	"time"

	"lockstep/zk"
)

func TestZooCfg(t *testing.T) {
	standalone := `tickTime=2000
dataDir=./data
clientPort=1
clientPortAddress=127.0.0.1
maxClientCnxns=0
admin.enableServer=false
4lw.commands.whitelist=*
extendedTypesEnabled=true
`
	one := []ports{{1, 2, 3}}
	if got := zooCfg(Config{TickTime: 2 * time.Second}, 1, one); got != standalone {
		t.Errorf("one server:\n%s\nwant:\n%s", got, standalone)
	}
	quorum := strings.Replace(standalone, "tickTime=2000", "tickTime=500", 1) + `initLimit=10
syncLimit=5
server.1=127.0.0.1:2:3
server.2=127.0.0.1:5:6
server.3=127.0.0.1:8:9
`
	three := []ports{{1, 2, 3}, {4, 5, 6}, {7, 8, 9}}
	if got := zooCfg(Config{TickTime: 500 * time.Millisecond}, 1, three); got != quorum {
		t.Errorf("three servers:\n%s\nwant:\n%s", got, quorum)
	}
}

func TestConfigLimits(t *testing.T) {
	got, err := Config{}.withDefaults()
	if err != nil || got.Servers != 1 || got.TickTime != 2*time.Second {
		t.Errorf("defaults: %+v, %v, want 1 server and a tick of 2s", got, err)
	}
	for _, bad := range []struct {
		cfg  Config
		want string
	}{
		{Config{Servers: -1}, "invalid ensemble size -1; expected 1 to 9"},
		{Config{Servers: 10}, "invalid ensemble size 10; expected 1 to 9"},
		{Config{TickTime: time.Microsecond}, "invalid tick 1µs; expected at least 1ms"},
		{Config{TickTime: -time.Second}, "invalid tick -1s; expected at least 1ms"},
	} {
		if _, err := bad.cfg.withDefaults(); err == nil || err.Error() != bad.want {
			t.Errorf("%+v: error %v, want %q", bad.cfg, err, bad.want)
		}
	}
}

func TestReservedPortsAreDistinct(t *testing.T) {
	all, release, err := reserveServerPorts(5)
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	seen := map[int]bool{}
	for _, p := range all {
		for _, port := range []int{p.client, p.quorum, p.election} {
			if port == 0 || seen[port] {
				t.Errorf("port %d is zero or picked twice: %v", port, all)
			}
			seen[port] = true
		}
	}
}

func TestTimeoutRangeInConfig(t *testing.T) {
	c := Config{TickTime: time.Second, TimeoutRange: zk.TimeoutRange{Min: 500 * time.Millisecond, Max: 2 * time.Minute}}
	if got := zooCfg(c, 1, nil); !strings.Contains(got, "minSessionTimeout=500\nmaxSessionTimeout=120000\n") {
		t.Errorf("zoo.cfg lacks the range:\n%s", got)
	}
	c.TimeoutRange.Max = 100 * time.Millisecond
	if _, err := c.withDefaults(); err == nil {
		t.Error("an empty range was accepted")
	}
}
