package tier

import (
	"slices"
	"strconv"
	"testing"
)

var digits = []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}

func TestSamplesAreRepeatableAndReachEveryCase(t *testing.T) {
	t.Setenv("LOCKSTEP_SAMPLE", "")
	reached := map[int]bool{}
	for i := range 50 {
		key := strconv.Itoa(i)
		got := Sample(t, 3, digits, key)
		isAscending := len(got) == 3 && got[0] < got[1] && got[1] < got[2]
		if again := Sample(t, 3, digits, key); !isAscending || !slices.Equal(got, again) {
			t.Fatalf("key %s gives %v and then %v, want the same three cases in their order", key, got, again)
		}
		for _, d := range got {
			reached[d] = true
		}
	}
	if len(reached) != len(digits) {
		t.Errorf("50 keys reach only %v", reached)
	}
	if got := Sample(t, 11, digits, ""); !slices.Equal(got, digits) {
		t.Errorf("a sample larger than the cases is %v", got)
	}
}

func TestFirstAnd(t *testing.T) {
	t.Setenv("LOCKSTEP_SAMPLE", "")
	if got := FirstAndSample(t, 2, digits, ""); len(got) != 3 || got[0] != 0 || got[1] == 0 {
		t.Errorf("got %v, want 0 and two others", got)
	}
	t.Setenv("LOCKSTEP_SAMPLE", "all")
	if got := FirstAndSample(t, 2, Range(0, 9), ""); !slices.Equal(got, digits) {
		t.Errorf("all gives %v", got)
	}
}

func TestSetting(t *testing.T) {
	with := func(setting string) []int {
		t.Setenv("LOCKSTEP_SAMPLE", setting)
		return Sample(t, 5, digits, "")
	}
	if got := with("all"); !slices.Equal(got, digits) {
		t.Errorf("all gives %v", got)
	}
	if got := with("2"); slices.Equal(got, with("1")) {
		t.Errorf("the seeds 1 and 2 both give %v", got)
	}
}
