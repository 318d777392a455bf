package recipe

import "maps"

// WithSharingOf returns a copy of the recipe in which the "places" setting and the "share" function of another recipe
// determine which clients may hold the lock together. The recipe's own code still sees its own definitions.
func (r *Recipe) WithSharingOf(other *Recipe) (*Recipe, error) {
	c, err := r.reread(&reader{features: features{dialect: dialectState{implied: r.dialect.implied}}})
	if err != nil {
		return nil, err
	}
	c.adoptSharing(other)
	return c, nil
}

func (r *Recipe) adoptSharing(from *Recipe) {
	r.sharingFrom, r.Permits, r.globals = from, from.Permits, maps.Clone(r.globals)
	r.globals["share"] = from.globals["share"]
	if !from.Defines("share") {
		delete(r.globals, "share")
	}
}
