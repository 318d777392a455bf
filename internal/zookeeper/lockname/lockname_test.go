package lockname

import "testing"

func TestClassify(t *testing.T) {
	const id = "0123456789abcdef0123456789abcdef"
	for want, names := range map[[2]bool][]string{
		{true, false}:  {"lock-", "thread-lock-", "release-lock-", "lease-lock-", "read-write-lock-", id + "__lock__", "_c_1-__WRIT__", "leader_election-", "OrderLock_"},
		{true, true}:   {"read-", "read-lock-", "ReadLock", id + "__rlock__", "_c_1-__READ__", "_c_" + id + "-lease-"},
		{false, false}: {"", "block-", "clock-", "thread-", "release-", "member-", "log-", "entry-100-"},
	} {
		for _, name := range names {
			if known, shared := Classify(name + "0000000001"); [2]bool{known, shared} != want {
				t.Errorf("IsContender(%q) = %v, %v, want %v", name, known, shared, want)
			}
		}
	}
}

func TestIsLockPath(t *testing.T) {
	for path, want := range map[string]bool{
		"/service/pg/leader": true, "/controller": true, "/locks/order-7": true, "/ha/ActiveStandbyElectorLock": true,
		"/": false, "/members/pg-master": false, "/services/lock-service/a": false, "/blocks/1": false, "/master/workers/a": false,
	} {
		if IsLockPath(path) != want {
			t.Errorf("IsLockPath(%q) = %v", path, !want)
		}
	}
}
