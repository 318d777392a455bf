package i18n

import (
	"embed"
	"testing/fstest"
)

// The browser simulator embeds only English, so that its size does not grow with each language.
//
//go:embed messages/en
var embedded embed.FS

// Install adds a language from the result of [Folder], and selects it.
func Install(tag string, folder map[string]string) {
	all := fstest.MapFS{}
	for _, f := range []map[string]string{Folder(Source), folder} {
		for path, data := range f {
			all[path] = &fstest.MapFile{Data: []byte(data)}
		}
	}
	files = all
	Use(tag)
}
