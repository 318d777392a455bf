package yamltree

import (
	"reflect"
	"testing"
)

func TestCacheGivesEachCallerItsOwnTree(t *testing.T) {
	src := []byte("steps:\n  - say: hello\n")
	_, want, _ := Parse("a.yaml", src)
	var c Cache
	for call := range 3 {
		_, root, errs := c.Parse("a.yaml", src)
		if errs != nil || !reflect.DeepEqual(root, want) {
			t.Fatalf("call %d gives %+v, %v, want %+v", call+1, root, errs, want)
		}
		root.Fields[0].Key = "changed"
		root.Fields[0].Value.Items[0].Fields[0].Value.Text = "changed"
	}
}

func TestCacheReportsErrorsEveryTime(t *testing.T) {
	var c Cache
	for call := range 2 {
		if _, _, errs := c.Parse("a.yaml", []byte("a: [")); errs == nil {
			t.Errorf("call %d gives no error", call+1)
		}
	}
}
