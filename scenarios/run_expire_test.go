package scenarios

import (
	"os"
	"testing"
)

// The client restarts on a server with a lower number, so its new session has a lower ID than its old one.
func TestExpireTargetsRunningProcess(t *testing.T) {
	src, err := os.ReadFile("testdata/expire-old-session.yaml")
	if err != nil {
		t.Fatal(err)
	}
	p := mustBind(t, mustParse(t, string(src)), nil)
	counted, err := RunInSimulator(t.Context(), p, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []*Result{counted, mustRecord(t, p).Result} {
		if len(r.Expectations) != 2 || !r.Expectations[0].OK || !r.Expectations[1].OK {
			t.Errorf("expectations: %+v", r.Expectations)
		}
	}
}
