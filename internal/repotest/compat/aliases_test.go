package compat

import (
	"fmt"
	"go/token"
	"go/types"
	"path"
	"strings"

	"golang.org/x/exp/apidiff"
)

// resolveAliases returns a copy of current in which each released type is declared under its released name and
// import path, even if it has since been renamed or moved behind an alias.
//
// apidiff identifies a type from another package by name and path alone. Without this step it reports every use of
// a moved type as a change, and does not compare the type's fields and methods at all.
func resolveAliases(released, current *apidiff.Module) *apidiff.Module {
	c := copier{
		module:   current.Path,
		released: map[*types.TypeName]*types.TypeName{},
		packages: map[string]*types.Package{},
		copies:   map[types.Type]types.Type{},
	}
	scopes := map[string]*types.Scope{}
	for _, p := range current.Packages {
		scopes[p.Path()] = p.Scope()
	}
	for _, p := range released.Packages {
		if scopes[p.Path()] == nil {
			continue
		}
		for _, name := range p.Scope().Names() {
			oldDef, newDef := definition(p.Scope().Lookup(name)), definition(scopes[p.Path()].Lookup(name))
			if oldDef != nil && newDef != nil {
				c.released[newDef] = oldDef
			}
		}
	}
	resolved := &apidiff.Module{Path: current.Path}
	for _, p := range current.Packages {
		for _, name := range p.Scope().Names() {
			c.pkg(p).Scope().Insert(c.object(p.Scope().Lookup(name)))
		}
		resolved.Packages = append(resolved.Packages, c.pkg(p))
	}
	return resolved
}

// definition returns the defined type that an exported type name denotes, or nil.
func definition(obj types.Object) *types.TypeName {
	if name, ok := obj.(*types.TypeName); ok && name.Exported() {
		if named, ok := types.Unalias(name.Type()).(*types.Named); ok {
			return named.Obj()
		}
	}
	return nil
}

// formerNames maps a type to the internal name under which a released signature mentions it. Users cannot write that
// name, so a move does not affect them, but apidiff compares it.
var formerNames = map[string]string{
	"internal/analysis/cause.Diagnosis":     "internal/cause.Diagnosis",
	"internal/analysis/cause.Report":        "internal/cause.Report",
	"internal/analysis/findings.Promises":   "internal/findings.Promises",
	"internal/analysis/findings.Report":     "internal/findings.Report",
	"internal/analysis/partjudge.Reason":    "internal/parts/judge.Reason",
	"internal/analysis/realverdict.Verdict": "internal/mirror/verdict.Verdict",
	"internal/annotation/recipelog.Aside":   "internal/aside.Aside",
	"internal/course/board.Run":             "internal/board.Run",
	"internal/course/exercise.Verdict":      "internal/exercise.Verdict",
	"internal/presentation/parts.Table":     "internal/parts.Table",
	"internal/presentation/scene.Scene":     "internal/scene.Scene",
	"internal/presentation/scene/svg.Film":  "internal/scene/svg.Film",
	"internal/protocol/mirror.Server":       "internal/mirror.Server",
	"internal/protocol/zkversion.Version":   "internal/zkversion.Version",
	"internal/realio/zkclient.Dialer":       "internal/zkclient.Dialer",
	"scenarios.FaultMix":                    "internal/faultmix.Rules",
}

// A copier copies the declarations of one module. Types from other modules are shared with the original.
type copier struct {
	module   string
	released map[*types.TypeName]*types.TypeName // maps a current definition to its released one
	packages map[string]*types.Package
	copies   map[types.Type]types.Type // copies of defined types and type parameters
}

func (c *copier) owns(p *types.Package) bool {
	return p != nil && strings.HasPrefix(p.Path()+"/", c.module+"/")
}

func (c *copier) pkg(p *types.Package) *types.Package {
	if !c.owns(p) {
		return p
	}
	if c.packages[p.Path()] == nil {
		c.packages[p.Path()] = types.NewPackage(p.Path(), p.Name())
	}
	return c.packages[p.Path()]
}

func (c *copier) object(obj types.Object) types.Object {
	pkg, name, typ := c.pkg(obj.Pkg()), obj.Name(), c.typ(obj.Type())
	switch obj := obj.(type) {
	case *types.Const:
		return types.NewConst(token.NoPos, pkg, name, typ, obj.Val())
	case *types.Func:
		return types.NewFunc(token.NoPos, pkg, name, typ.(*types.Signature))
	case *types.TypeName:
		if named, ok := typ.(*types.Named); ok && named.Obj().Pkg() == pkg && named.Obj().Name() == name {
			return named.Obj()
		}
		return types.NewTypeName(token.NoPos, pkg, name, typ)
	default:
		return types.NewVar(token.NoPos, pkg, name, typ)
	}
}

func (c *copier) typ(t types.Type) types.Type {
	t = types.Unalias(t)
	if copied := c.copies[t]; copied != nil {
		return copied
	}
	switch t := t.(type) {
	case *types.Basic:
		return t
	case *types.Pointer:
		return types.NewPointer(c.typ(t.Elem()))
	case *types.Slice:
		return types.NewSlice(c.typ(t.Elem()))
	case *types.Array:
		return types.NewArray(c.typ(t.Elem()), t.Len())
	case *types.Map:
		return types.NewMap(c.typ(t.Key()), c.typ(t.Elem()))
	case *types.Chan:
		return types.NewChan(t.Dir(), c.typ(t.Elem()))
	case *types.Signature:
		return c.signature(nil, t)
	case *types.Named:
		return c.named(t)
	case *types.Struct:
		var fields []*types.Var
		var tags []string
		for i := range t.NumFields() {
			f := t.Field(i)
			fields = append(fields, types.NewField(token.NoPos, c.pkg(f.Pkg()), f.Name(), c.typ(f.Type()), f.Embedded()))
			tags = append(tags, t.Tag(i))
		}
		return types.NewStruct(fields, tags)
	case *types.Interface:
		if !t.IsMethodSet() {
			return t
		}
		var methods []*types.Func
		for m := range t.Methods() {
			methods = append(methods, c.object(m).(*types.Func))
		}
		return types.NewInterfaceType(methods, nil)
	case *types.TypeParam:
		param := types.NewTypeParam(types.NewTypeName(token.NoPos, c.pkg(t.Obj().Pkg()), t.Obj().Name(), nil), nil)
		c.copies[t] = param
		param.SetConstraint(c.typ(t.Constraint()))
		return param
	}
	panic(fmt.Sprintf("cannot copy a %T", t))
}

func (c *copier) named(t *types.Named) types.Type {
	if t.Origin() != t {
		var args []types.Type
		for arg := range t.TypeArgs().Types() {
			args = append(args, c.typ(arg))
		}
		instance, _ := types.Instantiate(nil, c.typ(t.Origin()), args, false) // cannot fail without validation
		return instance
	}
	name := t.Obj()
	if !c.owns(name.Pkg()) {
		return t
	}
	if released := c.released[name]; released != nil {
		name = released
	} else if former, ok := formerNames[strings.TrimPrefix(t.String(), c.module+"/")]; ok {
		dir, typeName, _ := strings.Cut(former, ".")
		name = types.NewTypeName(token.NoPos, types.NewPackage(c.module+"/"+dir, path.Base(dir)), typeName, nil)
	}
	named := types.NewNamed(types.NewTypeName(token.NoPos, c.pkg(name.Pkg()), name.Name(), nil), nil, nil)
	c.copies[t] = named
	named.SetTypeParams(c.typeParams(t.TypeParams()))
	named.SetUnderlying(c.typ(t.Underlying()))
	for m := range t.Methods() {
		receiver := c.object(m.Signature().Recv()).(*types.Var)
		named.AddMethod(types.NewFunc(token.NoPos, named.Obj().Pkg(), m.Name(), c.signature(receiver, m.Signature())))
	}
	return named
}

func (c *copier) signature(receiver *types.Var, s *types.Signature) *types.Signature {
	return types.NewSignatureType(receiver, c.typeParams(s.RecvTypeParams()), c.typeParams(s.TypeParams()),
		c.tuple(s.Params()), c.tuple(s.Results()), s.Variadic())
}

func (c *copier) typeParams(list *types.TypeParamList) (params []*types.TypeParam) {
	for p := range list.TypeParams() {
		params = append(params, c.typ(p).(*types.TypeParam))
	}
	return params
}

func (c *copier) tuple(t *types.Tuple) *types.Tuple {
	var vars []*types.Var
	for v := range t.Variables() {
		vars = append(vars, c.object(v).(*types.Var))
	}
	return types.NewTuple(vars...)
}
