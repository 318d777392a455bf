package fakeredis

import (
	"maps"

	"lockstep/fakeredis/rdcore"
)

// Disk is when a server writes to disk what it has done (appendfsync). What is on disk is there again after a
// crash.
type Disk uint8

const (
	Never Disk = iota // a server that starts again has nothing
	EverySecond
	Always
)

var diskNames = [...]string{"never", "everysec", "always"}

func (d Disk) String() string { return diskNames[d] }

// Disks are the names of all, in their order.
func Disks() []string { return diskNames[:] }

// stored notes that a write was done.
func (s *Server) stored() {
	if s.o.Disk == Always {
		s.save()
	}
}

func (s *Server) save() {
	if s.o.Disk != Never {
		s.disk = s.snapshot()
	}
}

// snapshot is an immutable copy of a server's keys, for its disk or for a replica.
type snapshot struct {
	rdcore.Keys
	set map[string]setting
}

func (s *Server) snapshot() snapshot { return snapshot{s.core.Keys(), maps.Clone(s.set)} }

// restore replaces all keys. Each keeps the event that set its expiry.
func (s *Server) restore(from snapshot) {
	s.core.Load(from.Keys)
	maps.Copy(s.set, from.set)
}
