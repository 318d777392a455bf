package tracefile

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var update = flag.Bool("update", false, "rewrite the golden transcripts and the golden file of the current format version")

// sampleTrace returns a ZooKeeper trace with an event of every kind.
func sampleTrace() *trace.Trace {
	t := trace.New(true)
	t.Permits = map[string]int{"/lock": 2}
	c1, c2 := t.AddNode("c1", trace.Process), t.AddNode("c2", trace.Process)
	zk := t.AddNode("zk", trace.Server)
	const session = 0x19b76daa8000001
	hold := trace.Hold{Lock: "/lock"}
	request := trace.Msg{Class: trace.Request, Op: trace.Create, Path: "/lock/lock-", Mode: trace.EphemeralZnode, Append: true}
	reply := trace.Msg{Class: trace.Reply, Op: trace.Create, Path: "/lock/lock-", Text: "lock-0000000000", Zxid: 1<<32 + 7}
	failed := trace.Msg{Class: trace.Reply, Op: trace.Exists, Watch: true, Path: "/lock", Err: "no node", Zxid: 1<<32 + 6}

	t.Add(&trace.Event{Kind: trace.Work, Node: zk, Peer: trace.NoNode, Cause: -1, Work: trace.WorkInfo{Kind: trace.Starts}})
	t.SetZnode(zk, "/lock", trace.Znode{Mode: trace.PersistentZnode, Creator: trace.NoNode, Czxid: 1<<32 + 1, Mzxid: 1<<32 + 1, Pzxid: 1<<32 + 1})
	t.Add(&trace.Event{Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: "Two come “for” the lock.\nOne waits."})
	n := t.Add(&trace.Event{At: 1e6, Kind: trace.SessionUpdate, Node: c1, Peer: zk, Cause: -1})
	t.SetProc(c1, trace.Proc{Phase: trace.Idle, ConnState: trace.Connected, Session: session, Since: 1e6, LatestHold: hold})
	t.SetSession(session, trace.Session{State: trace.SessionOpen, Client: c1, Timeout: 6000, Deadline: 8e9})
	n = t.Add(&trace.Event{At: 1e6, Kind: trace.Phase, Node: c1, Peer: trace.NoNode, Cause: n})
	t.SetProc(c1, trace.Proc{Phase: trace.Acquiring, ConnState: trace.Connected, Session: session, Since: 1e6, LatestHold: hold})
	n = t.Add(&trace.Event{At: 1e6, Kind: trace.Send, Node: c1, Peer: zk, Cause: n, Msg: request})
	n = t.Add(&trace.Event{At: 2e6, Kind: trace.Recv, Node: zk, Peer: c1, Cause: n, Msg: request})
	t.SetZnode(zk, "/lock/lock-0000000000", trace.Znode{Mode: trace.EphemeralZnode, Owner: session, Creator: c1, Czxid: 1<<32 + 7,
		Mzxid: 1<<32 + 7, Pzxid: 1<<32 + 7, Size: 3})
	t.SetZnode(zk, "/lock", trace.Znode{Mode: trace.PersistentZnode, Creator: trace.NoNode, Czxid: 1<<32 + 1, Mzxid: 1<<32 + 1, Pzxid: 1<<32 + 7, Version: 1, Children: 1})
	t.SetWatch(trace.WatchKey{Server: zk, Session: session, Path: "/lock", Kind: trace.ChildWatch}, true)
	t.SetSession(session, trace.Session{State: trace.SessionOpen, Client: c1, Timeout: 6000, Deadline: 10e9})
	t.SetSourcePos(c1, trace.SourcePos{File: "queue.star", Line: 6})
	n = t.Add(&trace.Event{At: 2e6, Kind: trace.Send, Node: zk, Peer: c1, Cause: n, Msg: reply})
	t.Add(&trace.Event{At: 3e6, Kind: trace.Recv, Node: c1, Peer: zk, Cause: n, Msg: reply})
	t.SetProc(c1, trace.Proc{Phase: trace.Holding, ConnState: trace.Connected, Session: session, Since: 3e6, LatestHold: hold, Holds: "/lock"})
	t.Add(&trace.Event{At: 3e6, Kind: trace.Wait, Node: c2, Peer: trace.NoNode, Cause: -1})
	t.SetProc(c2, trace.Proc{Phase: trace.Acquiring, ConnState: trace.Connecting, Waiting: true, WaitOn: "/lock/lock-0000000000", Since: 2e6, LatestHold: hold})
	n = t.Add(&trace.Event{At: 4e6, Kind: trace.Send, Node: zk, Peer: c2, Cause: -1, Msg: failed})
	t.Add(&trace.Event{At: 5e6, Kind: trace.Fault, Node: c2, Peer: zk, Cause: -1, Fault: fault.Cut})
	t.SetLink(trace.NewLinkKey(c2, zk), trace.Link{Partitioned: true, Delay: 5e7})
	t.Add(&trace.Event{At: 5e6, Kind: trace.Lost, Node: c2, Peer: zk, Cause: n, Msg: failed})
	t.Add(&trace.Event{At: 12e9, Kind: trace.Expired, Node: zk, Peer: c1, Cause: -1, Inferred: true})
	t.SetSession(session, trace.Session{State: trace.SessionTimeout, Client: c1, Timeout: 6000, Deadline: 10e9})
	t.SetZnode(zk, "/lock/lock-0000000000", trace.Znode{})
	t.SetWatch(trace.WatchKey{Server: zk, Session: session, Path: "/lock", Kind: trace.ChildWatch}, false)
	t.SetLink(trace.NewLinkKey(c2, zk), trace.Link{})
	return t
}

var sampleMetadata = map[string]any{"scenario": "sample"}

func encodeFile(t testing.TB, tr *trace.Trace) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := Write(&b, tr, sampleMetadata); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// splitFile returns the first two lines of a file and its decompressed records.
func splitFile(t testing.TB, file []byte) (lines string, records []byte) {
	t.Helper()
	in := bytes.NewReader(file)
	s := newSource(in)
	for range 2 {
		line, err := s.readLine(1 << 20)
		if err != nil {
			t.Fatal(err)
		}
		lines += string(line) + "\n"
	}
	z, err := gzip.NewReader(s)
	if err != nil {
		t.Fatal(err)
	}
	z.Multistream(false)
	if records, err = io.ReadAll(z); err != nil {
		t.Fatal(err)
	}
	return lines, records
}

// assembleFile builds a file with a valid checksum from its first two lines and its records.
func assembleFile(t testing.TB, lines string, records []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	b.WriteString(lines)
	z := gzip.NewWriter(&b)
	z.Write(records)
	z.Close()
	s := newSource(bytes.NewReader(b.Bytes()))
	io.Copy(io.Discard, s)
	fmt.Fprintf(&b, "%s%x\n", trailerPrefix, s.checksum())
	return b.Bytes()
}

// The golden file of every version must remain readable. The current version's file must also match the output of
// Write, apart from compression.
func TestGoldenFiles(t *testing.T) {
	golden := fmt.Sprintf("testdata/v%d.trace", Version)
	if *update {
		if err := os.WriteFile(golden, encodeFile(t, sampleTrace()), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	files, _ := filepath.Glob("testdata/v*.trace")
	if len(files) != Version {
		t.Errorf("golden files: %v; expected one of each version", files)
	}
	for _, name := range files {
		file, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		got, metadata, err := Read(bytes.NewReader(file))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if at, differ := trace.Difference(got, sampleTrace()); differ {
			t.Errorf("%s: event %d differs", name, at)
		}
		if string(metadata) != `{"scenario":"sample"}` || got.Permits["/lock"] != 2 {
			t.Errorf("%s: about %s, locks %v", name, metadata, got.Permits)
		}
		if name != golden {
			continue
		}
		lines, records := splitFile(t, file)
		now, recordsNow := splitFile(t, encodeFile(t, sampleTrace()))
		if !bytes.Equal(records, recordsNow) {
			t.Errorf("records of %s:\n got %x\nwant %x", name, recordsNow, records)
		}
		// New names may be appended to a list without regenerating the golden file.
		var before, after map[string]any
		if err := errors.Join(json.Unmarshal([]byte(headerOf(lines)), &before), json.Unmarshal([]byte(headerOf(now)), &after)); err != nil {
			t.Fatal(err)
		}
		for what, names := range before["names"].(map[string]any) {
			old, new := names.([]any), after["names"].(map[string]any)[what].([]any)
			if len(new) < len(old) || !reflect.DeepEqual(new[:len(old)], old) {
				t.Errorf("%s names = %v, want prefix %v", what, new, old)
			}
		}
		delete(before, "names")
		delete(after, "names")
		if !reflect.DeepEqual(before, after) {
			t.Errorf("header = %v, want %v", after, before)
		}
	}
}

// headerOf returns the header line, given the first two lines of a file.
func headerOf(lines string) string {
	_, header, _ := strings.Cut(lines, "\n")
	return strings.TrimSuffix(header, "\n")
}

func TestRoundTrip(t *testing.T) {
	want := sampleTrace()
	got, _, err := Read(bytes.NewReader(encodeFile(t, want)))
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(got.Summary(), want.Summary()) || !reflect.DeepEqual(got.Head(), want.Head()) {
		t.Errorf("\n got %+v %+v\nwant %+v %+v", got.Summary(), got.Head(), want.Summary(), want.Head())
	}
	for n := range want.Len() + 1 {
		g, w := got.Cursor(), want.Cursor()
		g.Seek(n)
		w.Seek(n)
		if !reflect.DeepEqual(g.State(), w.State()) {
			t.Errorf("after %d events: got %+v, want %+v", n, g.State(), w.State())
		}
	}
}

// A file from an older version may number its event kinds differently.
func TestReadUsesHeaderNumbering(t *testing.T) {
	lines, records := splitFile(t, encodeFile(t, sampleTrace()))
	swapped := strings.Replace(lines, `"send","recv"`, `"recv","send"`, 1)
	if swapped == lines {
		t.Fatal(lines)
	}
	for i, at := 0, 0; i < sampleTrace().Len(); i++ { // each record length fits in one byte
		switch kind := &records[at+1]; *kind {
		case byte(trace.Send):
			*kind = byte(trace.Recv)
		case byte(trace.Recv):
			*kind = byte(trace.Send)
		}
		at += 1 + int(records[at])
	}
	got, _, err := Read(bytes.NewReader(assembleFile(t, swapped, records)))
	if err != nil {
		t.Fatal(err)
	}
	if at, differ := trace.Difference(got, sampleTrace()); differ {
		t.Errorf("event %d differs", at)
	}
}

// Version 1 stored text instead of typed fields. Its traces of ensembles, sentinels, leases and a resource must still
// produce their golden transcripts. So must a version 2 trace (fencing) whose resource has no account balance.
func TestLegacyTranscripts(t *testing.T) {
	files, _ := filepath.Glob("testdata/texts/*.trace")
	if len(files) == 0 {
		t.Fatal("no files")
	}
	for _, name := range files {
		file, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		tr, _, err := Read(bytes.NewReader(file))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got := bytes.NewBufferString(transcriptOf(tr, story.Narrator{}))
		golden := strings.TrimSuffix(name, ".trace") + ".txt"
		if *update {
			if err := os.WriteFile(golden, got.Bytes(), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		if want, err := os.ReadFile(golden); err != nil || !bytes.Equal(got.Bytes(), want) {
			t.Errorf("%s does not match the transcript in %s (%v):\n%s", name, golden, err, got.Bytes())
		}
	}
}

func TestReadInvalidFiles(t *testing.T) {
	lines, records := splitFile(t, encodeFile(t, sampleTrace()))
	valid := encodeFile(t, sampleTrace())
	header := headerOf(lines)
	first := int(records[0]) + 1 // size of the first record, including its length
	events := func(n int) string {
		return strings.Replace(lines, fmt.Sprintf(`"events":%d`, sampleTrace().Len()), fmt.Sprintf(`"events":%d`, n), 1)
	}
	for name, c := range map[string]struct {
		file []byte
		want string
	}{
		"empty":           {nil, `line 1: unexpected end of file; expected "lockstep trace 3" at the start of a trace file`},
		"other format":    {[]byte("title: The herd\n"), `line 1: "title: The herd"; expected "lockstep trace 3" at the start of a trace file`},
		"binary":          {bytes.Repeat([]byte{0, 27}, 1000), `line 1: "\x00\x1b`},
		"truncated magic": {[]byte("lockstep tr"), `line 1: "lockstep tr" followed by end of file; expected "lockstep trace 3"`},
		"newer version":   {[]byte("lockstep trace 4\nwhatever"), "line 1: format 4 requires a newer version of Lockstep; expected format 3 or earlier"},
		"no version":      {[]byte("lockstep trace x\n"), `line 1: "lockstep trace x"; expected`},
		"version 0":       {[]byte("lockstep trace 0\n"), `line 1: "lockstep trace 0"; expected`},
		"no header":       {[]byte("lockstep trace 3\n"), "line 2: unexpected end of file; expected a JSON header"},
		"invalid JSON":    {[]byte("lockstep trace 3\nevents\n"), "line 2: invalid character 'e' looking for beginning of value; expected a JSON header"},
		"no nodes":        {[]byte("lockstep trace 3\n{}\n"), "line 2: nodes: 0; expected a value from 1 to 65536"},
		"event limit":     {[]byte(events(15_000_000)), "line 2: events: 15000000; expected a value from 0 to 12000000"},
		"unknown role":    {[]byte(strings.Replace(lines, `"server"`, `"observer"`, 1)), `line 2: unknown node role "observer"; expected process or server`},
		"duplicate node":  {[]byte(strings.Replace(lines, `"c2"`, `"c1"`, 1)), `line 2: duplicate node "c1"; expected unique names`},
		"escape code":     {[]byte(strings.Replace(lines, `"c2"`, `"\u001b[2J"`, 1)), `line 2: invalid string "\x1b[2J"; expected no control characters`},
		"huge number":     {[]byte(strings.Replace(lines, `"c2"`, `"c2","x":1e999,"y":"\u001b[2J"`, 1)), `line 2: invalid string "\x1b[2J"; expected no control characters`},
		"bidi control":    {[]byte(strings.Replace(lines, `"c2"`, `"c\u202e2"`, 1)), `line 2: invalid string "c\u202e2"; expected no control characters`},
		"no events":       {[]byte(lines), fmt.Sprintf("byte %d: unexpected end of file; expected more compressed events", len(lines))},
		"no gzip":         {[]byte(lines + "0123456789"), fmt.Sprintf("byte %d: corrupt data (gzip: invalid header); expected gzip-compressed events", len(lines))},
		"no trailer":      {valid[:len(valid)-77], fmt.Sprintf("byte %d: unexpected end of file; expected a final checksum line", len(valid)-77)},
		"short trailer":   {valid[:len(valid)-5], "unexpected end of file; expected a final checksum line"},
		"trailing data":   {append(bytes.Clone(valid), '\n'), "unexpected data after the last line; expected the end of the file"},
		"altered header":  {bytes.Replace(valid, []byte(`"/lock":2`), []byte(`"/lock":3`), 1), "the file is corrupt"},

		"fewer events":        {assembleFile(t, lines, append(bytes.Clone(records[:first]), 0)), fmt.Sprintf("event 1 (byte %d of the events): too few events; expected %d events, as declared in the header", first, sampleTrace().Len())},
		"more events":         {assembleFile(t, events(1), records), fmt.Sprintf("event 1 (byte %d of the events): too many events; expected 1 events, as declared in the header", first)},
		"data after events":   {assembleFile(t, lines, append(bytes.Clone(records), 0)), "unexpected data after the last event"},
		"no end record":       {assembleFile(t, lines, records[:len(records)-1]), "unexpected end of file; expected more compressed events"},
		"large event":         {assembleFile(t, lines, []byte{0xff, 0xff, 0xff, 0xff, 0xff}), "event 0 (byte 0 of the events): event too large; expected at most 4194304"},
		"kind out of range":   {assembleFile(t, lines, append([]byte{1, 99}, records[first:]...)), "event 0 (byte 1 of the events): event kind 99; expected less than 10"},
		"unknown kind":        {assembleFile(t, strings.Replace(lines, `"work"`, `"vote"`, 1), records), `event 0 (byte 1 of the events): unknown event kind "vote"; expected one of: send, recv,`},
		"unknown register":    {assembleFile(t, lines, append([]byte{5, 8, 0, 0, 0, 77}, records[first:]...)), "event 0 (byte 5 of the events): unknown register type 77; expected a value from 1 to 10"},
		"unterminated header": {[]byte("lockstep trace 3\n" + header), "line 2: unexpected end of file; expected a JSON header"},
	} {
		_, _, err := Read(bytes.NewReader(c.file))
		var fileErr *Error
		if err == nil || !strings.Contains(err.Error(), c.want) || !errors.As(err, &fileErr) {
			t.Errorf("%s:\n got %v\nwant %s", name, err, c.want)
		}
	}
}

// Readers of a trace assume that every follower has a leader.
func TestReadRejectsFollowerWithoutLeader(t *testing.T) {
	tr := sampleTrace()
	tr.SetServerRole(tr.Server(), trace.ServerRole{Kind: trace.Following, Of: trace.NoNode})
	if _, _, err := Read(bytes.NewReader(encodeFile(t, tr))); err == nil || !strings.Contains(err.Error(), "server role following without a server") {
		t.Errorf("got %v", err)
	}
}

// Truncating a file at any offset, or corrupting any byte, must produce an error.
func TestReadDetectsCorruption(t *testing.T) {
	valid := encodeFile(t, sampleTrace())
	for n := range valid {
		if _, _, err := Read(bytes.NewReader(valid[:n])); err == nil || !strings.Contains(err.Error(), "end") {
			t.Errorf("truncated at byte %d: %v", n, err)
		}
		damaged := bytes.Clone(valid)
		damaged[n] ^= 0x20
		if _, _, err := Read(bytes.NewReader(damaged)); err == nil {
			t.Errorf("corruption of byte %d was not detected", n)
		}
	}
}

// An I/O error must be returned as it is, not reported as an invalid file.
func TestReadReturnsIOError(t *testing.T) {
	ioErr := errors.New("the disk is broken")
	valid := encodeFile(t, sampleTrace())
	for _, n := range []int{0, 5, 100, len(valid) - 100, len(valid) - 10} {
		_, _, err := Read(io.MultiReader(bytes.NewReader(valid[:n]), failingIO{ioErr}))
		if !errors.Is(err, ioErr) {
			t.Errorf("after %d bytes: %v", n, err)
		}
	}
}

type failingIO struct{ error }

func (f failingIO) Read([]byte) (int, error)  { return 0, f.error }
func (f failingIO) Write([]byte) (int, error) { return 0, f.error }

func TestWriteErrors(t *testing.T) {
	if err := Write(failingIO{io.ErrClosedPipe}, sampleTrace(), sampleMetadata); !errors.Is(err, io.ErrClosedPipe) {
		t.Error(err)
	}
	if err := Write(io.Discard, trace.New(false), sampleMetadata); err == nil || err.Error() != "the events of this run were not kept" {
		t.Error(err)
	}
	if err := Write(io.Discard, sampleTrace(), func() {}); err == nil {
		t.Error("Write accepted metadata that cannot be encoded as JSON")
	}
	tr := trace.New(true)
	tr.AddNode("zk", trace.Server)
	tr.Add(&trace.Event{Kind: trace.Work, Peer: trace.NoNode, Cause: -1, Text: "\x1b[2J"})
	if err := Write(io.Discard, tr, sampleMetadata); err == nil || err.Error() != `cannot save event 0: invalid string "\x1b[2J"; expected no control characters` {
		t.Error(err)
	}
}

// A small file can expand to a large trace, so each limit must be enforced.
func TestReadEnforcesLimits(t *testing.T) {
	file := encodeFile(t, sampleTrace())
	_, records := splitFile(t, file)
	exact := limits{bytes: len(records) - 1, texts: 7, sessions: 1, registers: 6}
	if _, _, err := read(bytes.NewReader(file), exact); err != nil {
		t.Fatal(err)
	}
	for want, lower := range map[string]func(*limits){
		"too much event data; expected at most":                                             func(l *limits) { l.bytes-- },
		"too many distinct strings; expected at most":                                       func(l *limits) { l.texts-- },
		"too many sessions; expected at most 0":                                             func(l *limits) { l.sessions-- },
		"6 znodes, watches, sessions, links, keys and messages at once; expected at most 5": func(l *limits) { l.registers-- },
	} {
		lim := exact
		lower(&lim)
		if _, _, err := read(bytes.NewReader(file), lim); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v\nwant %s", err, want)
		}
	}
}

// A random trace must be unchanged after being written and read back.
func TestRoundTripRandomTraces(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		want := randomTrace(r)
		var file bytes.Buffer
		if err := Write(&file, want, sampleMetadata); err != nil {
			r.Fatal(err)
		}
		got, _, err := Read(&file)
		if err != nil {
			r.Fatal(err)
		}
		if at, differ := trace.Difference(got, want); differ {
			r.Fatalf("event %d differs", at)
		}
		if !reflect.DeepEqual(got.Head(), want.Head()) || !reflect.DeepEqual(got.Summary(), want.Summary()) {
			r.Fatal("the final state or summary differs")
		}
	})
}

// randomTrace generates a trace that satisfies only the invariants that Read checks.
func randomTrace(r *rapid.T) *trace.Trace {
	t := trace.New(true)
	names := trace.AllEnumNames()
	pick := func(of []string) int { return rapid.IntRange(0, len(of)-1).Draw(r, "one") }
	text := func() string {
		return rapid.SampledFrom([]string{"", "/lock", "/lock/a", "“é”\n\t"}).Draw(r, "text")
	}
	number := rapid.Int64()
	for i := range rapid.IntRange(1, 4).Draw(r, "nodes") {
		t.AddNode(fmt.Sprint("n", i), trace.Role(pick(names.Role)))
	}
	node := func() trace.Node { return trace.Node(rapid.IntRange(0, len(t.Nodes)-1).Draw(r, "node")) }
	session := func() int64 { return rapid.SampledFrom([]int64{0, 1, -1, 0x19b76daa8000001}).Draw(r, "session") }
	at := trace.Time(0)
	var inFlight []int
	for n := range rapid.IntRange(0, 200).Draw(r, "events") {
		at += trace.Time(rapid.Int64Range(0, 1e12).Draw(r, "passed"))
		e := trace.Event{At: at, Kind: trace.EventKind(pick(names.Kind)), Node: node(), Peer: node(), Cause: rapid.IntRange(-1, n-1).Draw(r, "cause"),
			Text: text(), Inferred: rapid.Bool().Draw(r, "inferred")}
		if e.Kind == trace.Recv || e.Kind == trace.Lost {
			if len(inFlight) == 0 {
				e.Kind = trace.Send
			} else {
				i := rapid.IntRange(0, len(inFlight)-1).Draw(r, "message")
				e.Cause = inFlight[i]
				inFlight = slices.Delete(inFlight, i, i+1)
			}
		}
		if e.Kind == trace.Send {
			inFlight = append(inFlight, n)
		}
		if e.Kind.HasMsg() {
			e.Msg = trace.Msg{Class: trace.Class(pick(names.Class)), Op: trace.Op(pick(names.Op)), Watch: rapid.Bool().Draw(r, "watch"),
				Again: rapid.Bool().Draw(r, "again"), Path: text(), Err: text(), Text: text(), Zxid: number.Draw(r, "zxid")}
		}
		t.Add(&e)
		for range rapid.IntRange(0, 3).Draw(r, "changes") {
			switch rapid.IntRange(0, 6).Draw(r, "register") {
			case 0:
				t.SetProc(node(), trace.Proc{Phase: trace.ProcPhase(pick(names.Phase)), ConnState: trace.ConnState(pick(names.ConnState)), Health: trace.Health(pick(names.Health)),
					Waiting: rapid.Bool().Draw(r, "waiting"), WaitOn: text(), Session: session(), Since: trace.Time(number.Draw(r, "since"))})
			case 1:
				z := trace.Znode{}
				if mode := trace.ZnodeMode(pick(names.ZnodeMode)); mode != trace.NoZnode {
					z = trace.Znode{Mode: mode, Owner: session(), Czxid: number.Draw(r, "czxid"), Mzxid: number.Draw(r, "mzxid"),
						Pzxid: number.Draw(r, "pzxid"), Version: rapid.Int32().Draw(r, "version"), Children: rapid.Int32().Draw(r, "children"),
						Size: rapid.Int32().Draw(r, "size")}
				}
				t.SetZnode(node(), text(), z)
			case 2:
				t.SetWatch(trace.WatchKey{Server: node(), Session: session(), Path: text(), Kind: trace.WatchKind(pick(names.WatchKind))}, rapid.Bool().Draw(r, "armed"))
			case 3:
				t.SetSession(session(), trace.Session{State: trace.SessionState(pick(names.Session)), Client: node(),
					Timeout: rapid.Int32().Draw(r, "timeout"), Deadline: trace.Time(number.Draw(r, "deadline"))})
			case 4:
				t.SetLink(trace.NewLinkKey(node(), node()), trace.Link{Partitioned: rapid.Bool().Draw(r, "cut"), Delay: trace.Time(number.Draw(r, "delay"))})
			case 5:
				k := trace.Key{}
				if kind := trace.KeyKind(pick(names.KeyKind)); kind != trace.NoKey {
					k = trace.Key{Kind: kind, Text: text(), Owner: node(), Expires: trace.Forever}
					if rapid.Bool().Draw(r, "expires") {
						k.Expires = trace.Time(number.Draw(r, "expiry"))
					}
				}
				t.SetKey(node(), text(), k)
			case 6:
				t.SetServerRole(node(), trace.ServerRole{Kind: trace.ServerRoleKind(pick(names.ServerRole)), Of: node()})
			}
		}
	}
	return t
}

// FuzzRead reads arbitrary bytes as a trace file.
func FuzzRead(f *testing.F) {
	for _, name := range seedFiles(f) {
		file, err := os.ReadFile(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) { checkFile(t, file) })
}

// FuzzRecords reads files with valid checksums but arbitrary headers and records.
func FuzzRecords(f *testing.F) {
	for _, name := range seedFiles(f) {
		file, err := os.ReadFile(name)
		if err != nil {
			f.Fatal(err)
		}
		lines, records := splitFile(f, file)
		f.Add([]byte(headerOf(lines)), records)
	}
	f.Fuzz(func(t *testing.T, header, records []byte) {
		header = bytes.ReplaceAll(header, []byte("\n"), nil)
		checkFile(t, assembleFile(t, magic+"1\n"+string(header)+"\n", records))
	})
}

// seedFiles returns the golden files of each format version, for both the sample trace and a lesson.
func seedFiles(f *testing.F) []string {
	files, _ := filepath.Glob("testdata/v*.trace")
	runs, _ := filepath.Glob("../../../scenarios/testdata/v*.trace")
	if len(files) == 0 || len(runs) == 0 {
		f.Fatalf("saved runs: %v, %v", files, runs)
	}
	return append(files, runs...)
}

// checkFile reads a file. If it is valid, the trace must support replay in both directions, export, narration and a
// round trip.
func checkFile(t *testing.T, file []byte) {
	defer func(strict bool) { i18n.Strict = strict }(i18n.Strict)
	i18n.Strict = false // a valid file may contain events that have no message
	got, metadata, err := Read(bytes.NewReader(file))
	if err != nil {
		return
	}
	start := got.Cursor().State().Clone()
	c := got.Cursor()
	for more := true; more; {
		_, more = c.Next()
	}
	if !reflect.DeepEqual(c.State(), got.Head()) {
		t.Fatalf("state after replay = %+v\nwant %+v", c.State(), got.Head())
	}
	for more := true; more; {
		_, more = c.Prev()
	}
	if !reflect.DeepEqual(c.State(), start) {
		t.Fatalf("state after rewinding = %+v\nwant %+v", c.State(), start)
	}
	if err := trace.WriteJSON(io.Discard, got); err != nil {
		t.Fatal(err)
	}
	narrator := story.Narrator{Detailed: true}
	transcriptOf(got, narrator) // must not panic
	for more := true; more; {
		begin := c.N()
		if _, more = c.Next(); more {
			narrator.Step(c, begin, begin, nil)
		}
	}
	var rewritten bytes.Buffer
	if err := Write(&rewritten, got, json.RawMessage(metadata)); err != nil {
		t.Fatal(err)
	}
	reread, _, err := Read(&rewritten)
	if err != nil {
		t.Fatal(err)
	}
	if at, differ := trace.Difference(got, reread); differ {
		t.Fatalf("event %d differs", at)
	}
}

// transcriptOf returns a line for each event that the narrator does not omit.
func transcriptOf(t *trace.Trace, narrator story.Narrator) string {
	var b strings.Builder
	c, width := t.Cursor(), story.NodeColumnWidth(t)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if line, isShown := narrator.Line(c, e); isShown {
			b.WriteString(line.Format(width) + "\n")
		}
	}
	return b.String()
}
