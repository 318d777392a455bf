package instrument

import (
	"slices"

	"go.starlark.net/syntax"
)

// This file extends [Relevance] to the contents of dicts and lists.
//
// A dict entry that is accessed by a string literal, as in d["tries"], is a slot that is identified by that key alone.
// Such an access does not make d relevant. Any other use of a dict depends on the whole of it, so a snapshot may apply
// the ceilings of the keys to a dict only if every slot that holds it is irrelevant.
//
// A value that is stored in a container can be seen through any of the container's aliases. It therefore feeds a
// decision, unless it is stored through an owner: a variable or field that is only ever assigned new containers. All
// aliases then derive from the owner, whose relevance covers theirs.
//
// A log is an owner of lists. It stays irrelevant only while it is just extended, measured or formatted, so an
// irrelevant log has no aliases.
//
// A table is an owner of lists whose elements are assigned to, as in tries[i] += 1. It stays irrelevant only while it
// is just indexed, so it has no aliases either. Its length always matters, because an index can be out of range.

// ownership is a set of the kinds of values that are assigned to a slot, apart from None.
type ownership uint8

const (
	newLists ownership = 1 << iota
	newDicts
	otherValues
	tables // replaces newLists for a slot whose elements are assigned to
)

// access is the use of a value that depends only on its type, or on the identity and keys of a dict.
var access = slot{name: "(access)"}

func keySlot(key string) slot { return slot{name: "[" + key} }

// Key returns the use of an entry in a dict that only irrelevant variables refer to.
func (r *Relevance) Key(key string) Use { return r.use(keySlot(key)) }

// namedSlot returns the slot of a variable or field, and the zero slot for any other expression.
func namedSlot(e syntax.Expr) slot {
	switch e := e.(type) {
	case *syntax.Ident:
		return variableSlot(e)
	case *syntax.DotExpr:
		return fieldSlot(e.Name.Name)
	}
	return slot{}
}

// findOwners returns the ownership of each variable and field.
func (p *Program) findOwners() map[slot]ownership {
	owners := map[slot]ownership{{}: otherValues}
	var indexed []slot
	var bind func(target, value syntax.Expr) // value is nil if it is unknown
	bind = func(target, value syntax.Expr) {
		targets, _ := target.(*syntax.TupleExpr)
		if values, ok := value.(*syntax.TupleExpr); ok && targets != nil && len(targets.List) == len(values.List) {
			for i := range values.List {
				bind(targets.List[i], values.List[i])
			}
		} else if s := namedSlot(target); s != (slot{}) {
			owners[s] |= ownershipOf(value)
		} else {
			for _, t := range Targets(target) {
				owners[namedSlot(t)] |= otherValues
			}
		}
	}
	bindParams := func(params []syntax.Expr) {
		for _, param := range params {
			if spread, ok := param.(*syntax.UnaryExpr); ok {
				param = spread.X
			}
			if id := parameterName(param); id != nil {
				bind(id, nil)
			}
		}
	}
	for _, f := range p.files {
		syntax.Walk(f, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.AssignStmt:
				if n.Op == syntax.EQ { // any other operator keeps the container or creates one
					bind(n.LHS, n.RHS)
				}
				if element, ok := n.LHS.(*syntax.IndexExpr); ok {
					indexed = append(indexed, namedSlot(element.X))
				}
			case *syntax.ForStmt:
				bind(n.Vars, nil)
			case *syntax.ForClause:
				bind(n.Vars, nil)
			case *syntax.DefStmt:
				bindParams(n.Params)
			}
			return true
		})
	}
	for _, s := range indexed {
		if owners[s] == newLists {
			owners[s] = tables
		}
	}
	return owners
}

func ownershipOf(value syntax.Expr) ownership {
	switch value.(type) {
	case *syntax.ListExpr:
		return newLists
	case *syntax.DictExpr:
		return newDicts
	}
	if builtinName(value) == "None" {
		return 0
	}
	return otherValues
}

// isLog reports whether e is a variable or field that owns lists.
func (r *Relevance) isLog(e syntax.Expr) bool { return r.owners[namedSlot(e)] == newLists }

// isTable reports whether e is a variable or field that owns tables.
func (r *Relevance) isTable(e syntax.Expr) bool { return r.owners[namedSlot(e)] == tables }

// addTableIndex records the evaluation of an index into a table, and returns the table's slot. It returns false if e
// is any other expression.
func (r *Relevance) addTableIndex(e syntax.Expr) (table slot, ok bool) {
	element, ok := e.(*syntax.IndexExpr)
	if !ok || !r.isTable(element.X) {
		return slot{}, false
	}
	r.addAll(operands(element.X), decision)
	r.add(element.Y, decision)
	return namedSlot(element.X), true
}

// addTableAssignment is like addAssignment if s assigns to a table or to one of its elements. It returns false for any
// other statement.
func (r *Relevance) addTableAssignment(s *syntax.AssignStmt) bool {
	if table, ok := r.addTableIndex(s.LHS); ok {
		r.addStore(s, table, table)
		return true
	}
	if !r.isTable(s.LHS) {
		return false
	}
	if list, ok := s.RHS.(*syntax.ListExpr); ok && s.Op == syntax.EQ {
		r.addAll(operands(s.LHS), decision)
		r.addAll(operands(list), namedSlot(s.LHS))
	} else { // the new length may depend on the right side
		r.add(s.LHS, decision)
		r.add(s.RHS, decision)
	}
	return true
}

// addLogEntry records that e, or each element of a list or tuple e, is stored in a log.
func (r *Relevance) addLogEntry(e syntax.Expr, log slot) {
	switch Unparen(e).(type) {
	case *syntax.ListExpr, *syntax.TupleExpr:
		for _, x := range operands(Unparen(e)) {
			r.addLogEntry(*x, log)
		}
	default:
		r.addUpTo(e, log, exact)
	}
}

// addSummary is like addUpTo for a use that yields only the text or the length of a value.
func (r *Relevance) addSummary(e syntax.Expr, to slot, c Ceiling) {
	if !r.isLog(e) {
		r.addUpTo(e, to, c)
		return
	}
	r.addInput(to, namedSlot(e), exact)
	r.addAll(operands(e), decision)
}

// isSummary reports whether the computation e yields the text or the length of its inputs.
func isSummary(e syntax.Expr) bool {
	switch e := e.(type) {
	case *syntax.BinaryExpr:
		return e.Op == syntax.PERCENT
	case *syntax.CallExpr:
		return slices.Contains([]string{"", "len", "str"}, builtinName(e.Fn)) // "" is a method of a string
	}
	return false
}

func stringLiteral(e syntax.Expr) (text string, ok bool) {
	if !isStringLiteral(e) {
		return "", false
	}
	return e.(*syntax.Literal).Value.(string), true
}

// entrySlot returns a slot for the value that is stored at the given position under a key, in a dict that whole holds.
func (r *Relevance) entrySlot(at syntax.Position, key string, whole slot) slot {
	entry := slot{SiteOf(at), "entry"}
	r.addInput(keySlot(key), entry, inherited)
	r.addInput(whole, entry, exact)
	return entry
}

// addContainerAssignment is like addAssignment if s assigns to a dict entry, or stores a list literal in a log. It
// returns false for any other statement.
func (r *Relevance) addContainerAssignment(s *syntax.AssignStmt) bool {
	if _, isList := s.RHS.(*syntax.ListExpr); isList && r.isLog(s.LHS) {
		r.addAll(operands(s.LHS), decision)
		r.addLogEntry(s.RHS, namedSlot(s.LHS))
		return true
	}
	target, ok := s.LHS.(*syntax.IndexExpr)
	if !ok || !isStringLiteral(target.Y) {
		return false
	}
	key, _ := stringLiteral(target.Y)
	whole := decision
	if owner := namedSlot(target.X); r.owners[owner] == newDicts {
		whole = owner
	} else if updatesInPlace(target, s.RHS) {
		whole = access
	}
	r.add(target.X, access)
	r.addStore(s, keySlot(key), r.entrySlot(s.OpPos, key, whole))
	return true
}

// updatesInPlace reports whether "target = value" has the form d["k"] = d["k"] + 1, or the same with get. Such an
// assignment stores nothing that the dict did not already determine, so its aliases do not matter.
func updatesInPlace(target *syntax.IndexExpr, value syntax.Expr) bool {
	update, ok := value.(*syntax.BinaryExpr)
	if !ok || !neverLowers(update.Op, update.Y) {
		return false
	}
	dict, key, ok := entryRead(update.X)
	targetKey, _ := stringLiteral(target.Y)
	_, isVariable := dict.(*syntax.Ident)
	return ok && isVariable && key == targetKey && namedSlot(dict) == namedSlot(target.X)
}

// entryRead returns the dict and the key if e has the form d["key"] or d.get("key", ...).
func entryRead(e syntax.Expr) (dict syntax.Expr, key string, ok bool) {
	switch e := e.(type) {
	case *syntax.IndexExpr:
		key, ok = stringLiteral(e.Y)
		return e.X, key, ok
	case *syntax.CallExpr:
		if method, isMethod := e.Fn.(*syntax.DotExpr); isMethod && method.Name.Name == "get" && len(e.Args) > 0 {
			key, ok = stringLiteral(e.Args[0])
			return method.X, key, ok
		}
	}
	return nil, "", false
}

// addContainerUse is like addUpTo if e creates a dict, reads an entry or an element of a table, appends to a log or
// compares a stored value with None. It returns false for any other expression.
func (r *Relevance) addContainerUse(e syntax.Expr, to slot, c Ceiling) bool {
	if table, ok := r.addTableIndex(e); ok {
		r.addInput(to, table, exact)
		return true
	}
	if dict, key, ok := entryRead(e); ok {
		r.add(dict, access)
		r.addInput(to, keySlot(key), c)
		r.addAll(operands(e)[2:], decision) // the default of get
		return true
	}
	switch e := e.(type) {
	case *syntax.DictExpr:
		r.addDict(e, to)
		return true
	case *syntax.BinaryExpr:
		if _, computed := computation(e.X); !computed && (e.Op == syntax.EQL || e.Op == syntax.NEQ) && builtinName(e.Y) == "None" {
			r.addSummary(e.X, access, exact)
			return true
		}
	case *syntax.CallExpr:
		if method, ok := e.Fn.(*syntax.DotExpr); ok && method.Name.Name == "append" && len(e.Args) == 1 && r.isLog(method.X) {
			r.addSummary(method.X, access, exact)
			r.addLogEntry(e.Args[0], namedSlot(method.X))
			return true
		}
	}
	return false
}

func (r *Relevance) addDict(e *syntax.DictExpr, to slot) {
	for _, item := range e.List {
		entry := item.(*syntax.DictEntry)
		if key, ok := stringLiteral(entry.Key); ok {
			r.add(entry.Value, r.entrySlot(entry.Colon, key, to))
		} else {
			r.addAll(elements(&item), decision)
		}
	}
}
