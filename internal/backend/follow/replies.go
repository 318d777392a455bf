package follow

import (
	"fmt"
	"reflect"
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A comparison finds the first difference between a simulated reply and a real one. As it goes, it gives the real reply the
// simulated timestamps, because the client compares them with the simulated clock.
type comparison struct {
	run    *Run
	isRoot bool // the request is for "/", whose simulated children include ZooKeeper's own subtree

	differs         bool
	simulated, real string
}

// systemZnode is the child of "/" that every server has. A chroot lacks it.
const systemZnode = "zookeeper"

// expect records a difference in a part of the reply, unless an earlier part differs.
func (c *comparison) expect(isSame bool, format string, simulated, real any) {
	if !isSame && !c.differs {
		c.differs, c.simulated, c.real = true, fmt.Sprintf(format, simulated), fmt.Sprintf(format, real)
	}
}

func (c *comparison) compareReply(simulatedErr, realErr zk.Error, simulated, real zk.Reply) {
	c.expect(simulatedErr == realErr, "%q", describeError(simulatedErr), describeError(realErr))
	if simulatedErr != zk.OK || c.differs {
		return
	}
	c.expect(reflect.TypeOf(simulated) == reflect.TypeOf(real), "%T", simulated, real)
	if c.differs {
		return
	}
	switch s := simulated.(type) {
	case *zk.CreateReply:
		r := real.(*zk.CreateReply)
		c.expect(s.Path == r.Path, "%s", s.Path, r.Path)
		if s.HasStat {
			c.compareStat(&s.Stat, &r.Stat)
		}
	case *zk.StatReply:
		c.compareStat(&s.Stat, &real.(*zk.StatReply).Stat)
	case *wire.DataReply:
		r := real.(*wire.DataReply)
		c.expect(slices.Equal(s.Data, r.Data), "%.60q", s.Data, r.Data)
		c.compareStat(&s.Stat, &r.Stat)
	case *wire.ChildrenReply:
		r := real.(*wire.ChildrenReply)
		c.compareChildren(s.Children, r.Children)
		if s.HasStat {
			c.compareStat(&s.Stat, &r.Stat)
		}
	case *wire.ACLReply:
		r := real.(*wire.ACLReply)
		c.expect(slices.Equal(s.ACL, r.ACL), "%v", s.ACL, r.ACL)
		c.compareStat(&s.Stat, &r.Stat)
	case *wire.MultiReply:
		r := real.(*wire.MultiReply)
		c.expect(len(s.Results) == len(r.Results), "%d results", len(s.Results), len(r.Results))
		for i := 0; i < len(s.Results) && !c.differs; i++ {
			c.compareReply(s.Results[i].Err, r.Results[i].Err, s.Results[i].Reply, r.Results[i].Reply)
		}
	default:
		c.expect(reflect.DeepEqual(simulated, real), "%v", simulated, real)
	}
}

func describeError(err zk.Error) string {
	if err == zk.OK {
		return "ok"
	}
	return err.Error()
}

// compareChildren ignores the order of the names, which ZooKeeper does not define.
func (c *comparison) compareChildren(simulated, real []string) {
	simulated, real = slices.Sorted(slices.Values(simulated)), slices.Sorted(slices.Values(real))
	if c.isRoot {
		simulated = slices.DeleteFunc(simulated, func(name string) bool { return name == systemZnode })
	}
	c.expect(slices.Equal(simulated, real), "%v", simulated, real)
}

func (c *comparison) compareStat(simulated, real *zk.Stat) {
	real.Ctime, real.Mtime = simulated.Ctime, simulated.Mtime
	owner := c.run.realSession(simulated.EphemeralOwner)
	c.expect(owner == real.EphemeralOwner, "ephemeralOwner=%#x", owner, real.EphemeralOwner)
	c.expect(simulated.Version == real.Version, "version=%d", simulated.Version, real.Version)
	c.expect(simulated.Aversion == real.Aversion, "aversion=%d", simulated.Aversion, real.Aversion)
	c.expect(simulated.DataLength == real.DataLength, "dataLength=%d", simulated.DataLength, real.DataLength)
	if !c.isRoot {
		c.expect(simulated.NumChildren == real.NumChildren, "numChildren=%d", simulated.NumChildren, real.NumChildren)
		c.expect(simulated.Cversion == real.Cversion, "cversion=%d", simulated.Cversion, real.Cversion)
	}
	c.compareZxid("czxid=%#x", simulated.Czxid, real.Czxid)
	c.compareZxid("mzxid=%#x", simulated.Mzxid, real.Mzxid)
	c.compareZxid("pzxid=%#x", simulated.Pzxid, real.Pzxid)
}

func (c *comparison) compareZxid(format string, simulated, real int64) {
	zxids := &c.run.zxids
	c.expect(zxids.correspond(simulated, real), format, zxids.real(simulated), real)
}

// realSession returns the real ID of a simulated session. It keeps any other value, such as 0 for no session.
func (r *Run) realSession(simulated int64) int64 {
	if s := r.sessions[simulated]; s != nil {
		return s.conn.ID
	}
	return simulated
}
