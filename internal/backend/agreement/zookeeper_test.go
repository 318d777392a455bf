package agreement_test

import (
	"testing"

	"lockstep/scenarios"
)

func TestZooKeeperOperations(t *testing.T) {
	t.Parallel()
	s, err := scenarios.Find("testdata/zookeeper-operations.yaml")
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	if r, err := scenarios.Record(t.Context(), p, 0, nil, nil); err != nil || !r.Result.OK() {
		t.Fatalf("%s fails in the simulator (error: %v)", s.File, err)
	}
	t.Run("real", func(t *testing.T) {
		requireKnownZooKeeper(t)
		checkAllAgree(t, "ensemble:1", []*scenarios.Plan{p, bindLesson(t, "all-standby", map[string]string{"fixed": "true"})})
	})
}

func TestPassingPhaseEndsNoWait(t *testing.T) {
	checkFileAgrees(t, "testdata/idle-between-tries.yaml")
}

func TestCloseBehindRequest(t *testing.T) {
	checkFileAgrees(t, "testdata/close-behind-request.yaml")
}

func checkFileAgrees(t *testing.T, file string) {
	t.Parallel()
	requireKnownZooKeeper(t)
	s, err := scenarios.Find(file)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	checkAllAgree(t, "ensemble:1", []*scenarios.Plan{p})
}
