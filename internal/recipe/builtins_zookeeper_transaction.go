package recipe

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/zk"
)

// multiRequest is the result of the "transaction" built-in. It collects the operations of a ZooKeeper multi request,
// like kazoo's TransactionRequest.
type multiRequest struct {
	opaqueValue
	ops []zk.Request
}

// maxMultiOps bounds the memory of a transaction.
const maxMultiOps = 1000

func newMultiRequest(*Lock, *starlark.Thread, arguments) (starlark.Value, error) {
	return &multiRequest{}, nil
}

func (m *multiRequest) methods() map[string]starlark.Value {
	methods := map[string]starlark.Value{}
	addZooKeeperBuiltins(methods, map[string]builtinFunc{
		createSignature:                     m.create,
		"delete(name, version = …)":         m.delete,
		"set_data(name, text, version = …)": m.setData,
		"check(name, version)":              m.check,
		"commit()":                          m.commit,
	})
	return methods
}

func (*multiRequest) String() string        { return "transaction" }
func (*multiRequest) Type() string          { return "transaction" }
func (m *multiRequest) AttrNames() []string { return sortedKeys(m.methods()) }

func (m *multiRequest) Attr(name string) (starlark.Value, error) {
	b, ok := m.methods()[name].(*builtin)
	if !ok {
		return nil, nil
	}
	b.receiver = m
	return b, nil
}

func (m *multiRequest) add(op zk.Request) (starlark.Value, error) {
	if len(m.ops) == maxMultiOps {
		return nil, diagnosticf("a transaction can have at most %d operations", maxMultiOps)
	}
	m.ops = append(m.ops, op)
	return m, nil
}

func (m *multiRequest) create(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	mode, err := createMode(a)
	r := zk.NewCreate(l.path(a.get(0)), createData(t, a), mode, nil, createTTL(a))
	switch _, parents := parentMode(a); {
	case err != nil:
		return nil, err
	case parents:
		return nil, diagnosticf("%s", messages.English().T("zookeeper.transaction.parents"))
	case r.Code != zk.OpCreate: // go-zookeeper, which runs recipes on real servers, cannot send these
		return nil, unsupported("a container or TTL znode in a transaction", "a separate create")
	}
	return m.add(r)
}

func (m *multiRequest) delete(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	return m.add(&zk.DeleteRequest{Path: l.path(a.get(0)), Version: versionOf(a.get(1))})
}

func (m *multiRequest) setData(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	return m.add(&zk.SetDataRequest{Path: l.path(a.get(0)), Data: znodeData(t, a.get(1)), Version: versionOf(a.get(2))})
}

func (m *multiRequest) check(l *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	return m.add(&zk.CheckRequest{Path: l.path(a.get(0)), Version: versionOf(a.get(1))})
}

// commit sends the transaction. It keeps the operations, so that the "retry" built-in can send them again.
func (m *multiRequest) commit(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	if len(m.ops) == 0 {
		return starlark.NewList(nil), nil
	}
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	results, err := l.place.ZK.Multi(slices.Clone(m.ops)...)
	values := make([]starlark.Value, len(results))
	for i, r := range results {
		switch reply := r.Reply.(type) {
		case *zk.CreateReply:
			values[i] = starlark.String(zk.Base(reply.Path))
		case *zk.StatReply:
			values[i] = l.newStat(reply.Stat)
		default:
			values[i] = starlark.True
		}
	}
	return requestResult(starlark.NewList(values), err)
}

// snapshot writes the transaction's operations to s. Their data is also written as text, which the model checker
// searches for tokens.
func (m *multiRequest) snapshot(s *Snapshot) {
	s.printf("transaction")
	if s.writeReference(m) {
		return
	}
	for _, op := range m.ops {
		s.printf("%#v %s", op, op)
	}
}

// versionParamIndex maps each ZooKeeper operation that takes a version to the index of that parameter.
var versionParamIndex = map[string]int{"set": 2, "set_data": 2, "delete": 1, "check": 1}

// PassesVersions reports whether a call in the recipe passes a version to a ZooKeeper write, directly or through a
// wrapper such as "retry". It misses a positional version if the recipe calls the built-in under another name.
func (r *Recipe) PassesVersions() (found bool) {
	r.walk(func(n syntax.Node) {
		call, ok := n.(*syntax.CallExpr)
		if !ok {
			return
		}
		positional := []syntax.Expr{call.Fn}
		for _, arg := range call.Args {
			if keyword, _ := instrument.SplitArgument(arg); keyword != "" {
				found = found || keyword == "version"
			} else {
				positional = append(positional, arg)
			}
		}
		for i, e := range positional {
			if dot, ok := e.(*syntax.DotExpr); ok {
				e = dot.Name
			}
			if id, ok := e.(*syntax.Ident); ok && versionParamIndex[id.Name] > 0 {
				found = found || len(positional[i+1:]) > versionParamIndex[id.Name]
			}
		}
	})
	return found
}
