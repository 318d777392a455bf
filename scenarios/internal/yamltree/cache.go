package yamltree

import (
	"slices"
	"sync"

	"lockstep/internal/text/mistake"
)

// A Cache parses each valid file once. It is for files whose content never changes. It is safe for concurrent use, and
// its zero value is ready.
type Cache struct {
	files sync.Map // from a file's name to its parsedFile
}

type parsedFile struct {
	source *Source
	root   *Node
}

// Parse is like the function [Parse]. Each caller gets a tree of its own, but must not modify the Source.
func (c *Cache) Parse(file string, src []byte) (*Source, *Node, []*mistake.Error) {
	if cached, ok := c.files.Load(file); ok {
		parsed := cached.(parsedFile)
		return parsed.source, parsed.root.clone(), nil
	}
	source, root, errs := Parse(file, src)
	if len(errs) == 0 {
		c.files.Store(file, parsedFile{source, root.clone()})
	}
	return source, root, errs
}

func (n *Node) clone() *Node {
	if n == nil {
		return nil
	}
	c := *n
	c.Items, c.Fields = slices.Clone(n.Items), slices.Clone(n.Fields)
	for i, item := range n.Items {
		c.Items[i] = item.clone()
	}
	for i, field := range n.Fields {
		c.Fields[i].Value = field.Value.clone()
	}
	return &c
}
