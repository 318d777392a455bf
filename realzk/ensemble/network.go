package ensemble

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/trace/fault"
)

// A network connects the servers of an ensemble. It has a link for each pair of servers, and a proxy for each server
// that routes its outgoing connections over those links.
type network struct {
	links   map[[2]int]*netfault.Relay // keyed by server indexes, the lower one first
	proxies []*proxy
}

func newNetwork(all []ports) (*network, error) {
	n := &network{links: map[[2]int]*netfault.Relay{}}
	owner := map[int]int{} // server index by quorum or election port
	for i, p := range all {
		owner[p.quorum], owner[p.election] = i, i
		for j := range i {
			n.links[[2]int{j, i}] = netfault.NewRelay()
		}
	}
	for i := range all {
		p, err := newProxy(func(target netip.AddrPort) *netfault.Relay {
			j, ok := owner[int(target.Port())]
			if !ok || !target.Addr().IsLoopback() {
				return nil
			}
			return n.link(i, j)
		})
		if err != nil {
			n.close()
			return nil, err
		}
		n.proxies = append(n.proxies, p)
	}
	return n, nil
}

// link returns the link between two servers, or nil if a equals b.
func (n *network) link(a, b int) *netfault.Relay { return n.links[[2]int{min(a, b), max(a, b)}] }

// proxyFlags returns the Java flags that make server i use its proxy. Without the empty socksNonProxyHosts, Java would
// connect to loopback addresses directly.
func (n *network) proxyFlags(i int) []string {
	return []string{
		"-DsocksProxyHost=127.0.0.1",
		fmt.Sprintf("-DsocksProxyPort=%d", n.proxies[i].port()),
		"-DsocksNonProxyHosts=",
	}
}

// proxyUsed reports whether any server has connected to another through its proxy.
func (n *network) proxyUsed() bool {
	return slices.ContainsFunc(n.proxies, func(p *proxy) bool { return p.used.Load() })
}

func (n *network) close() {
	for _, p := range n.proxies {
		p.close()
	}
}

// Cut partitions two servers from each other. Their connections stay open but deliver nothing, and new ones cannot be
// established. If cut is false, it heals the link and delivers the held data. Clients can still reach both servers.
func (e *Ensemble) Cut(a, b int, cut bool) error {
	l, err := e.linkBetween(a, b)
	if err == nil && cut {
		l.Apply(fault.Block, 0)
	} else if err == nil {
		l.Apply(fault.Unblock, 0)
	}
	return err
}

// Delay adds a delay of d to all data that two servers send each other from now on, preserving its order. A zero d
// removes the delay.
func (e *Ensemble) Delay(a, b int, d time.Duration) error {
	l, err := e.linkBetween(a, b)
	if err != nil {
		return err
	}
	if d < 0 {
		return fmt.Errorf("ensemble: the delay %v must not be negative", d)
	}
	l.Apply(fault.SetLatency, d)
	return nil
}

// Cuts returns the partitioned links as sorted pairs of server indexes.
func (e *Ensemble) Cuts() [][2]int {
	var cuts [][2]int
	for a := range e.servers {
		for b := a + 1; b < len(e.servers); b++ {
			if e.network.link(a, b).Link().Cut {
				cuts = append(cuts, [2]int{a, b})
			}
		}
	}
	return cuts
}

func (e *Ensemble) linkBetween(a, b int) (*netfault.Relay, error) {
	if err := errors.Join(e.checkIndex(a), e.checkIndex(b)); err != nil {
		return nil, err
	}
	if a == b {
		return nil, fmt.Errorf("ensemble: server %d has no link to itself; specify two different servers", a+1)
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.stopped {
		return nil, errStopped
	}
	if !e.network.proxyUsed() {
		return nil, errors.New("ensemble: this Java runtime ignores -DsocksProxyHost, so network faults between servers are unavailable")
	}
	return e.network.link(a, b), nil
}
