package yamltree

import (
	"fmt"

	"github.com/goccy/go-yaml/ast"
)

// anchor converts an anchored value and stores it under the anchor's name. The name is defined only after the
// conversion, so a value cannot contain itself.
func (c *converter) anchor(from *ast.AnchorNode, depth int) *Node {
	n := c.convert(from.Value, depth)
	c.anchors[from.Name.GetToken().Value] = n
	return n
}

// alias returns the value of the anchor that an alias refers to. Each use of the value counts against the size limits.
func (c *converter) alias(from *ast.AliasNode, depth int) *Node {
	at, name := tokenPos(from.GetToken()), from.Value.GetToken().Value
	switch n := c.anchors[name]; {
	case c.aborted:
	case n == nil:
		c.abort(at, fmt.Sprintf("undefined YAML anchor %s; define it above this line, or quote text that starts with *", Quote(name)))
	case !c.expand(n, depth):
		c.abort(at, fmt.Sprintf("YAML aliases expand to too much data (the limits are %d values, %d MiB and %d levels)", maxTokens, MaxFileBytes>>20, maxDepth))
	default:
		return n
	}
	return &Node{Pos: at}
}

// abort records an error that makes the rest of the document meaningless, and marks the conversion as aborted.
func (c *converter) abort(at Pos, message string) {
	c.errs, c.aborted = append(c.errs, c.ErrorAt(at, message, "")), true
}

// expand counts one use of n through an alias, by adding its size to c.aliasedNodes and c.aliasedBytes. It returns
// false if either total or the nesting depth exceeds its limit.
func (c *converter) expand(n *Node, depth int) bool {
	c.aliasedNodes++
	c.aliasedBytes += len(n.Text)
	ok := c.aliasedNodes <= maxTokens && c.aliasedBytes <= MaxFileBytes && depth <= maxDepth
	for _, item := range n.Items {
		ok = ok && c.expand(item, depth+1)
	}
	for _, f := range n.Fields {
		c.aliasedBytes += len(f.Key)
		ok = ok && c.expand(f.Value, depth+1)
	}
	return ok
}

// merge returns the fields that a merge key (<<) contributes, and adds their keys to seen. It skips keys that are
// already in seen.
func (c *converter) merge(from Field, seen map[string]Pos) (fields []Field) {
	sources := []*Node{from.Value}
	if from.Value.Kind == Sequence {
		sources = from.Value.Items
	}
	for _, source := range sources {
		if source.Kind != Mapping && !c.aborted {
			c.abort(from.Pos, "a YAML merge key (<<) needs a mapping or a list of mappings")
		}
		for _, f := range source.Fields {
			if _, ok := seen[f.Key]; !ok {
				seen[f.Key] = f.Pos
				fields = append(fields, f)
			}
		}
	}
	return fields
}
