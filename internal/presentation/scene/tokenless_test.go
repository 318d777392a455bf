package scene_test

import (
	"testing"

	"lockstep/internal/presentation/scene"
)

func TestKeyWithoutTokenIsDrawn(t *testing.T) {
	const source = `
processes: 2
lock: |
  service = "redis"
  def acquire(my):
      while not setnx(my.lock, my.name):
          pause(200)
  def release(my):
      delete(my.lock)
script: [start: c1, until: c1 holds, start: c2, crash: c1, wait: 1s, stop: true]`
	rec := recordSource(t, source)
	end := rec.Trace.Cursor()
	end.Seek(rec.Trace.Len())
	picture := scene.NewLayout(rec.Trace).At(end, end.N())
	if len(picture.Entries) != 1 {
		t.Fatalf("the entries are %+v, want the lock's key", picture.Entries)
	}
	if e := picture.Entries[0]; e.Name != "lock" || e.Label != "no TTL" || e.Missing || len(picture.Edges) > 0 {
		t.Errorf("got %+v with the edges %v, want a key without a TTL or an owner", e, picture.Edges)
	}
}
