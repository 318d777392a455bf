package scenarios

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/scenarios/internal/zkcli"
	"lockstep/trace"
	"lockstep/zk"
)

// A picture shows /queue/n-0000000000 as n-0, and a learner types what the picture shows. This file names the znode that
// such a command was meant for.

// withFullPath adds a hint to the entry of the last command if that misses a znode by abbreviating its path. The hint
// replaces any other advice, which could say only that the path is wrong.
func (s *Shell) withFullPath(e ShellEntry) ShellEntry {
	for _, typed := range missedPaths(s.Trace(), e) {
		full := fullPath(s.Trace().Head(), typed)
		if full == "" {
			continue
		}
		key := "hint.full_path"
		if lockname.IsSequential(full) {
			key = "hint.full_number"
		}
		isAdvice := func(l ShellLine) bool { return l.Kind == ShellHint && l.Client == e.Client() }
		e.Lines = slices.DeleteFunc(slices.Clone(e.Lines), isAdvice)
		e.Lines = append(e.Lines, ShellLine{ShellHint, e.Client(), shellNote(key, "typed", typed, "path", full)})
		break
	}
	return e
}

// abbreviatesPath reports whether a command has missed a znode only because it abbreviates the path.
func abbreviatesPath(t *trace.Trace, e ShellEntry) bool {
	return slices.ContainsFunc(missedPaths(t, e), func(typed string) bool {
		c := t.Cursor()
		c.Seek(e.To)
		return fullPath(c.State(), typed) != ""
	})
}

// missedPaths returns the paths at which a command has found no znode. If zkCli has rejected the command, that may be
// any operand. A create is not meant for an existing znode, so it misses none.
func missedPaths(t *trace.Trace, e ShellEntry) (paths []string) {
	_, text := cutClient(e.Command)
	words := zkcli.Split(text)
	switch {
	case len(words) == 0, words[0] == "create", zkcli.Usage(words[0]) == "":
		return nil
	case e.rejected:
		return words[1:]
	}
	c := t.Cursor()
	for n := e.From; n < e.To; n++ {
		if event := c.At(n); event.Kind == trace.Recv && event.Msg.Err == "NoNode" {
			paths = append(paths, event.Msg.Path)
		}
	}
	return paths
}

// fullPath returns the path of the only znode that typed abbreviates, or "". A znode under the typed parent takes
// precedence over others.
func fullPath(state *trace.State, typed string) string {
	name := zk.Base(typed)
	anywhere, underParent := map[string]bool{}, map[string]bool{}
	for key := range state.Znodes {
		if key.Path == typed {
			return ""
		}
		if !abbreviates(name, zk.Base(key.Path)) {
			continue
		}
		anywhere[key.Path] = true
		if strings.TrimSuffix(typed, name) == strings.TrimSuffix(key.Path, zk.Base(key.Path)) {
			underParent[key.Path] = true
		}
	}
	for _, candidates := range []map[string]bool{underParent, anywhere} {
		if len(candidates) == 1 {
			return slices.Collect(maps.Keys(candidates))[0]
		}
	}
	return ""
}

// abbreviates reports whether typed is a znode's name, apart from the leading zeros of a sequence number or that whole
// number.
func abbreviates(typed, name string) bool {
	number := zk.SequenceNumber(name)
	digits, hasPrefix := strings.CutPrefix(typed, strings.TrimSuffix(name, number))
	switch {
	case typed == "" || !hasPrefix:
		return false
	case digits == "":
		return true
	}
	return number != "" && strings.TrimLeft(digits, "0") == strings.TrimLeft(number, "0")
}
