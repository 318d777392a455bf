package traceindex_test

import (
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/scene"
)

func TestMarkerBlocksNobody(t *testing.T) {
	const mutex = `
    while not create("owner", EPHEMERAL):
        pause(100)
def release(my):
    delete("owner")`
	const marker = "\n    create('seen-' + unique(), EPHEMERAL)"
	for name, acquire := range map[string]string{
		"before the queue":   marker + join + queue,
		"after joining":      join + marker + queue,
		"in release":         join + queue + marker,
		"persistent":         "\n    create('seen-' + my.name, PERSISTENT)" + join + queue,
		"sequential":         "\n    create('seen-', EPHEMERAL_SEQUENTIAL)" + join + queue,
		"with the same stem": "\n    create('lock_seen-', EPHEMERAL_SEQUENTIAL)" + join + queue,
		"deleted in release": "\n    create('seen-' + my.name, EPHEMERAL)" + join + queue + "    delete('seen-' + my.name)",
		"beside one znode":   marker + mutex,
	} {
		t.Run(name, func(t *testing.T) {
			tr := run(t, acquire)
			layout := scene.NewLayout(tr)
			for c := tr.Cursor(); c.N() < tr.Len(); c.Next() {
				for _, claim := range view.At(c).Claims() {
					if strings.Contains(claim.Name, "seen") {
						t.Fatalf("after %d events, %s is a claim", c.N(), claim.Name)
					}
				}
				if s := layout.At(c, c.N()); s.Alarm || strings.Contains(s.Headline+s.Outlook, "seen") {
					t.Fatalf("after %d events: %s %s", c.N(), s.Headline, s.Outlook)
				}
			}
		})
	}
}

func TestZnodeThatExcludesOthersIsNoMarker(t *testing.T) {
	const gate = `
    while not create("gate", EPHEMERAL):
        pause(100)`
	tr := run(t, gate+join+"\n    delete('gate')"+queue)
	for c := tr.Cursor(); c.N() < tr.Len(); c.Next() {
		if claims := view.At(c).Claims(); len(claims) > 0 && claims[0].Name == "/lock/gate" {
			return
		}
	}
	t.Error("the gate is never a claim")
}
