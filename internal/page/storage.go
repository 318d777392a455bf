package page

import (
	_ "embed"
	"strings"
)

//go:embed storage.html
var storageTemplate string

//go:embed dist/disk-frame.min.js
var storageFrameBundle string

//go:embed dist/disk-client.min.js
var storageClientBundle string

// storagePolicy is what the Content Security Policy of a site's page must add to open storage.html.
const storagePolicy = "; frame-src file:"

// writeStorage writes the files through which pages on disk share the learner's progress. See js/disk-client.js.
func (s site) writeStorage() error {
	if err := s.writeText("storage.js", storageClientBundle); err != nil {
		return err
	}
	policy := "default-src 'none'; script-src " + cspHash(storageFrameBundle)
	return s.writeText("storage.html", strings.NewReplacer("{{policy}}", policy, "{{script}}", storageFrameBundle).Replace(storageTemplate))
}
