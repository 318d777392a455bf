package conformance

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

var (
	watchRoot = &wire.AddWatchRequest{Path: rootPath, Mode: zk.WatchPersistent}
	setRoot   = &zk.SetDataRequest{Path: rootPath, Version: zk.AnyVersion}

	createWithoutACL = &zk.CreateRequest{Code: zk.OpCreate, Path: rootPath + "/a"}
)

func deleteContainer(path string) zk.Request {
	path = rootPath + path
	return &wire.UnknownRequest{Code: zk.OpDeleteContainer, Body: append(bigEndian(int32(len(path))), path...)}
}

// versionCases are the edge cases in which the versions differ.
var versionCases = []struct {
	name     string
	requests []zk.Request
	want380  string
	want39   string
}{
	{
		"a malformed write",
		[]zk.Request{rawRequest(zk.OpCreate, ""), zxidProbe},
		"3 MarshallingError; 4 ok ~/after",
		"2 MarshallingError; 3 ok ~/after",
	},
	{
		"a multi with a null path",
		[]zk.Request{&wire.MultiRequest{Ops: []zk.Request{create("/a", 0), nullPathRequest(zk.OpDelete)}}, zxidProbe},
		"2 MarshallingError 0 results; 4 ok ~/after",
		"3 MarshallingError; 4 ok ~/after",
	},
	{
		"a multi with a null path after a failed operation",
		[]zk.Request{&wire.MultiRequest{Ops: []zk.Request{create("", 0), nullPathRequest(zk.OpCheck)}}, zxidProbe},
		"2 MarshallingError 0 results; 4 ok ~/after",
		"3 MarshallingError; 4 ok ~/after",
	},
	{
		"a multi with a setData of a null path",
		[]zk.Request{&wire.MultiRequest{Ops: []zk.Request{nullPathRequest(zk.OpSetData)}}},
		"2 MarshallingError 0 results",
		"3 MarshallingError",
	},
	{
		"create2 in a multi",
		[]zk.Request{&wire.MultiRequest{Ops: []zk.Request{
			&zk.CreateRequest{Code: zk.OpCreate2, Path: rootPath + "/a", ACL: zk.OpenACL}, create("/b", zk.Container), create("/c", zk.PersistentTTL)}}},
		"3 ok 3 results;   create ~/a;   create2 ~/b c3 m3 p3;   create2 ~/c c3 m3 p3",
		"3 ok 3 results;   create2 ~/a c3 m3 p3;   create2 ~/b c3 m3 p3;   create2 ~/c c3 m3 p3",
	},
	{
		"a successful standalone check",
		[]zk.Request{&zk.CheckRequest{Path: rootPath, Version: 0}, zxidProbe},
		"4 ok ~/after",
		"-1 Unimplemented; closed",
	},
	{
		"a failed standalone check",
		[]zk.Request{&zk.CheckRequest{Path: rootPath, Version: 7}, zxidProbe},
		"3 BadVersion; 4 ok ~/after",
		"-1 Unimplemented; closed",
	},
	{
		"a standalone check of a null path",
		[]zk.Request{rawRequest(zk.OpCheck, hexNull+hexMinusOne)},
		"3 BadArguments",
		"-1 Unimplemented; closed",
	},
	{
		"checkWatches of null",
		[]zk.Request{rawRequest(zk.OpCheckWatches, hexNull+"00000001")},
		"2 MarshallingError",
		"2 NoWatcher",
	},
	{
		"deleteContainer",
		[]zk.Request{rawRequest(zk.OpDeleteContainer, "00000002 2f61"), zxidProbe},
		"3 BadArguments; 4 ok ~/after",
		"3 NoNode; 4 ok ~/after",
	},
	{
		"a watch event precedes the reply",
		[]zk.Request{&wire.AddWatchRequest{Path: rootPath}, create("/a", zk.Ephemeral), &wire.CloseRequest{}},
		"2 ok {Err:ok}; event ChildrenChanged ~; 3 ok ~/a; event ChildrenChanged ~; 4 ok; closed",
		"2 ok {Err:ok}; event ChildrenChanged ~ at 3; 3 ok ~/a; event ChildrenChanged ~ at 4; 4 ok; closed",
	},
	{
		"a null ACL in a multi",
		[]zk.Request{&wire.MultiRequest{Ops: []zk.Request{createWithoutACL}}},
		"3 ok 1 results;   error InvalidACL",
		"2 MarshallingError",
	},
	{
		"a null ACL in a multi that starts with a read",
		[]zk.Request{&wire.MultiRequest{Ops: []zk.Request{&wire.GetDataRequest{Path: "/"}, createWithoutACL}}},
		"3 MarshallingError",
		"2 MarshallingError",
	},
	{
		"an unknown mode in a multi",
		[]zk.Request{&wire.MultiRequest{Ops: []zk.Request{create("/a", 7)}}},
		"3 ok 1 results;   error BadArguments",
		"3 MarshallingError",
	},
	{
		"deleteContainer of each kind of znode",
		[]zk.Request{
			create("/c", zk.Container), create("/e", zk.Ephemeral), create("/p", zk.Persistent),
			deleteContainer(""), deleteContainer("/c"), deleteContainer("/e"), deleteContainer("/p"),
		},
		"3 ok ~/c c3 m3 p3; 4 ok ~/e; 5 ok ~/p; 6 BadArguments; 7 BadArguments; 8 BadArguments; 9 BadArguments",
		"3 ok ~/c c3 m3 p3; 4 ok ~/e; 5 ok ~/p; 6 NotEmpty; 7 ok {Body:[]}; 8 BadVersion; 9 ok {Body:[]}",
	},
	{
		"exists without READ permission",
		[]zk.Request{
			zk.NewCreate(rootPath+"/a", nil, zk.Persistent, []zk.ACL{{Perms: zk.PermWrite, Scheme: "world", ID: "anyone"}}, 0),
			&wire.ExistsRequest{Path: rootPath + "/a"},
		},
		"3 ok ~/a; 3 ok c3 m3 p3",
		"3 ok ~/a; 3 NoAuth",
	},
	{
		"a one-time watch beside a persistent one",
		[]zk.Request{watchRoot, &wire.ExistsRequest{Path: rootPath, Watch: true}, setRoot, setRoot},
		"2 ok {Err:ok}; 2 ok c1 m1 p1; event DataChanged ~; 3 ok c1 m3 p1 v1; 4 ok c1 m4 p1 v2",
		"2 ok {Err:ok}; 2 ok c1 m1 p1; event DataChanged ~ at 3; 3 ok c1 m3 p1 v1; event DataChanged ~ at 4; 4 ok c1 m4 p1 v2",
	},
	{
		"removing data watches beside a persistent one",
		[]zk.Request{watchRoot, &wire.RemoveWatchesRequest{Path: rootPath, Type: zk.WatcherData}, setRoot},
		"2 ok {Err:ok}; 2 ok; 3 ok c1 m3 p1 v1",
		"2 ok {Err:ok}; 2 NoWatcher; event DataChanged ~ at 3; 3 ok c1 m3 p1 v1",
	},
	{
		"removing a persistent watch by type",
		[]zk.Request{
			watchRoot,
			&wire.RemoveWatchesRequest{Path: rootPath, Type: zk.WatcherPersistentRecursive},
			&wire.RemoveWatchesRequest{Path: rootPath, Type: zk.WatcherPersistent},
			setRoot,
		},
		"2 ok {Err:ok}; 2 MarshallingError; 2 MarshallingError; event DataChanged ~; 3 ok c1 m3 p1 v1",
		"2 ok {Err:ok}; 2 NoWatcher; 2 ok; 3 ok c1 m3 p1 v1",
	},
	{
		"a recursive watch as a child watch",
		[]zk.Request{
			&wire.AddWatchRequest{Path: rootPath, Mode: zk.WatchPersistentRecursive},
			&wire.CheckWatchesRequest{Path: rootPath, Type: zk.WatcherChildren},
		},
		"2 ok {Err:ok}; 2 ok",
		"2 ok {Err:ok}; 2 NoWatcher",
	},
}

// edgeCasesFor returns all edge cases, with the responses of the given version.
func edgeCasesFor(version zk.Version) []edgeCase {
	cases := slices.Clone(edgeCases)
	for _, c := range versionCases {
		wants := map[zk.Version]string{zk.V380: c.want380, zk.V39: c.want39}
		cases = append(cases, edgeCase{c.name, c.requests, wants[version]})
	}
	return cases
}
