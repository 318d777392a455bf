package fakeredis

import (
	"maps"

	"lockstep/internal/redis/rdcore"
)

// Disk is a persistence policy, like Redis's appendfsync. Data on disk survives a crash.
type Disk uint8

const (
	Never       Disk = iota // never save; a restarted server is empty
	EverySecond             // save once a second
	Always                  // save after every write
)

var diskNames = [...]string{"never", "everysec", "always"}

// String returns the name of the policy.
func (d Disk) String() string { return diskNames[d] }

// Disks returns the names of the persistence policies, indexed by Disk.
func Disks() []string { return diskNames[:] }

// saveAfterWrite saves the keys if the policy is Always.
func (s *Server) saveAfterWrite() {
	if s.opts.Disk == Always {
		s.save()
	}
}

func (s *Server) save() {
	if s.opts.Disk != Never {
		s.disk = s.snapshot()
	}
}

// A snapshot is an immutable copy of a server's keys, for its disk or for a replica.
type snapshot struct {
	rdcore.Keys
	keyInfo map[string]keyInfo
}

func (s *Server) snapshot() snapshot { return snapshot{s.core.Keys(), maps.Clone(s.keyInfo)} }

// restore replaces all keys with those of a snapshot. Each key keeps its link to the trace event that set its expiry.
func (s *Server) restore(from snapshot) {
	s.core.Load(from.Keys)
	maps.Copy(s.keyInfo, from.keyInfo)
}
