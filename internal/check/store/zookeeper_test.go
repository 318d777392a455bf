package store

import (
	"slices"
	"testing"

	"lockstep/zk"
)

func TestZnodeRecords(t *testing.T) {
	tests := []struct {
		name    string
		created []string
		want    []string
	}{
		{
			name:    "only the reserved subtree is omitted",
			created: []string{"/zookeeper/lock", "/zookeeper-lock", "/zoo"},
			want:    []string{"/", "/zoo", "/zookeeper-lock"},
		},
		{
			name:    "paths that differ only in digits are in order of creation",
			created: []string{"/9-lock-90", "/0-lock-1", "/-lock-", "/5-lock-05"},
			want:    []string{"/", "/9-lock-90", "/0-lock-1", "/-lock-", "/5-lock-05"},
		},
		{
			name:    "other paths are sorted without their digits",
			created: []string{"/锁2", "/1write", "/9read", "/read1er"},
			want:    []string{"/", "/9read", "/read1er", "/1write", "/锁2"},
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var tree []zk.Znode
			for _, path := range test.created {
				tree = append(tree, zk.Znode{Path: path})
			}
			m, err := NewZooKeeper(tree, 1, VisibleStat{})
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, r := range ZnodeRecords(m.States[0].server.(*zkServer).core) {
				got = append(got, r.Name)
			}
			if !slices.Equal(got, test.want) {
				t.Errorf("records are %q, want %q", got, test.want)
			}
		})
	}
}
