package zkserver

import (
	"bytes"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A manualDriver steps a Manual, and logs what its caller can see after each step. The log omits session IDs, zxids and
// times, which differ between servers.
type manualDriver struct {
	*Manual
	t       *testing.T
	clients []*manualClient
	events  int              // in the trace when the log was last written
	czxids  map[string]int64 // by path, at that time
	log     []string
}

type manualClient struct {
	*ManualConn
	d        *manualDriver
	node     trace.Node
	opened   wire.ConnectReply
	greeted  bool // the connection's first frame has been delivered
	ops      map[int32]zk.Op
	lastZxid int64
}

func (d *manualDriver) addClient() *manualClient {
	c := &manualClient{d: d, node: d.AddClient(), ops: map[int32]zk.Op{}}
	d.clients = append(d.clients, c)
	c.connect()
	return c
}

// connect resumes the client's session, or opens one if it has none.
func (c *manualClient) connect() {
	nc, peer := net.Pipe()
	c.d.t.Cleanup(func() { peer.Close() })
	c.ManualConn = c.d.Connect(c.node, nc)
	c.greeted = false
	req := wire.ConnectRequest{Timeout: 4000, LastZxid: c.lastZxid, Session: c.opened.Session, Password: c.opened.Password}
	c.Receive(wire.AppendConnectRequest(nil, &req), 0)
	c.d.observe("connect")
	c.deliver()
}

func (c *manualClient) send(req zk.Request, drop fault.Kind) {
	xid := int32(len(c.ops) + 1)
	c.ops[xid] = req.Op()
	c.Receive(wire.AppendRequest(nil, xid, req), drop)
	c.d.observe(req.Op().String())
}

func (c *manualClient) call(req zk.Request) {
	c.send(req, 0)
	c.deliver()
}

func (c *manualClient) deliver() {
	var texts []string
	for in := bytes.NewReader(c.Deliver()); in.Len() > 0; {
		frame, err := wire.ReadFrame(in, wire.MaxFrame)
		if err != nil {
			c.d.t.Fatal(err)
		}
		text, err := c.decode(frame)
		if err != nil {
			c.d.t.Fatal(err)
		}
		texts = append(texts, text)
	}
	c.d.observe("deliver " + strings.Join(texts, "; "))
}

func (c *manualClient) decode(frame []byte) (string, error) {
	if !c.greeted {
		reply, err := wire.DecodeConnectReply(frame)
		if err != nil {
			return "", err
		}
		c.greeted = true
		c.opened = *reply
		return fmt.Sprint("timeout ", reply.Timeout), nil
	}
	hdr, err := wire.DecodeHeader(frame)
	if err != nil {
		return "", err
	}
	if hdr.Xid == wire.XidEvent {
		e, err := wire.DecodeEvent(frame)
		return fmt.Sprint(e), err
	}
	c.lastZxid = max(c.lastZxid, hdr.Zxid)
	_, reply, err := wire.DecodeReply(frame, c.ops[hdr.Xid])
	return fmt.Sprint(hdr.Xid, " ", hdr.Err, " ", summarizeReply(reply)), err
}

func summarizeReply(reply zk.Reply) string {
	switch r := reply.(type) {
	case *zk.CreateReply:
		return r.Path
	case *zk.StatReply:
		return fmt.Sprint(r.Stat.Version, r.Stat.NumChildren, r.Stat.EphemeralOwner != 0)
	case *wire.DataReply:
		return string(r.Data)
	case *wire.ChildrenReply:
		return fmt.Sprint(slices.Sorted(slices.Values(r.Children)))
	case *wire.MultiReply:
		var texts []string
		for _, result := range r.Results {
			texts = append(texts, fmt.Sprint(result.Err, " ", summarizeReply(result.Reply)))
		}
		return strings.Join(texts, ", ")
	}
	return fmt.Sprint(reply)
}

func (d *manualDriver) observe(step string) {
	d.t.Helper()
	if err := d.Err(); err != nil {
		d.t.Fatalf("%s: %v", step, err)
	}
	lines := slices.Concat([]string{step}, d.newEvents(), d.znodes(), d.watches())
	head := d.Trace().Head()
	for _, c := range d.clients {
		lines = append(lines, fmt.Sprintf("client %d: closed %t, notices %d, replies %d, abandoned %d, session %v, view %v", c.node,
			c.Closed(), c.Held(trace.Notice), c.Held(trace.Reply), len(d.Abandoned(c.node)),
			head.Sessions[c.Session()].State, head.Procs[c.node].ConnState))
	}
	d.log = append(d.log, strings.Join(lines, "\n"))
}

func (d *manualDriver) newEvents() (lines []string) {
	for ; d.events < d.Trace().Len(); d.events++ {
		e := d.Trace().Cursor().At(d.events)
		lines = append(lines, fmt.Sprintln("event", e.Kind, e.Node, e.Peer, e.Cause, e.Fault, e.Work, e.Msg.Class, e.Msg.Op, e.Msg.Path, e.Msg.Err))
	}
	return lines
}

func (d *manualDriver) znodes() (lines []string) {
	head := d.Trace().Head()
	znodes := head.ZnodesOn(d.Trace().Server())
	czxids := map[string]int64{}
	for _, path := range slices.Sorted(maps.Keys(znodes)) {
		z := znodes[path]
		czxids[path] = z.Czxid
		lines = append(lines, fmt.Sprintf("znode %s: mode %v, creator %d, owner %d, version %d, new %t",
			path, z.Mode, z.Creator, head.Client(z.Owner), z.Version, z.Czxid != d.czxids[path]))
	}
	d.czxids = czxids
	return lines
}

func (d *manualDriver) watches() (lines []string) {
	head := d.Trace().Head()
	for key := range head.Watches {
		lines = append(lines, fmt.Sprint("watch ", head.Client(key.Session), " ", key.Path, " ", key.Kind))
	}
	slices.Sort(lines)
	return lines
}
