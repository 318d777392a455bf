package main

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestCompareProgress(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		start := time.Now()
		report := logProgress(&out, func(acquired int) string { return compareStatus("herd", 100, acquired, time.Since(start)) })
		for acquired := range 12 {
			report(acquired)
			time.Sleep(time.Second)
		}
		const want = "herd, n=100: 5 acquired in 5s; about 1m35s left at this rate\n" +
			"herd, n=100: 10 acquired in 10s; about 1m30s left at this rate\n"
		if out.String() != want {
			t.Errorf("got\n%s", &out)
		}
	})
}
