package backend

import (
	"errors"
	"strings"
	"testing"

	"lockstep/scenarios"
)

func TestParseAddressWithoutScheme(t *testing.T) {
	for on, want := range map[string]string{
		"zk1:2181":               "zk1:2181/",
		"zk1:2181, zk2:2182/app": "zk1:2181,zk2:2182/app",
		"localhost":              "localhost:2181/",
		"127.0.0.1":              "127.0.0.1:2181/",
		"[::1]:2181":             "[::1]:2181/",
	} {
		target, err := Parse(on)
		if err != nil {
			t.Errorf("%s: %v", on, err)
		} else if got := strings.Join(target.addrs, ",") + target.chroot; got != want {
			t.Errorf("%s: got %s, want %s", on, got, want)
		}
	}
}

func TestMistypedKeywordIsNoAddress(t *testing.T) {
	for _, on := range []string{"", "rael", "docker", "real:3", "ensamble:3", "ensemble:2", "ensemble:11", "redis://localhost:6379"} {
		if _, err := Parse(on); err == nil || !strings.Contains(err.Error(), Usage) {
			t.Errorf("%q: got %v, want the list of values", on, err)
		}
	}
}

func TestMissingJavaSuggestsRunningServer(t *testing.T) {
	if err := CheckLocalServers(); err != nil {
		t.Skip(err)
	}
	t.Setenv("JAVA_HOME", t.TempDir())
	for lesson, want := range map[string]bool{"queue": true, "leader-failover": false} {
		s, err := scenarios.Lesson(lesson)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		_, _, err = (&Target{auto: true}).Follow(t.Context(), p, 1)
		if !errors.As(err, new(UnavailableError)) || strings.Contains(err.Error(), "Docker, with --on zk://") != want {
			t.Errorf("%s: got %v, want a suggestion: %v", lesson, err, want)
		}
	}
}
