//go:build platforms

package platforms

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
)

// ownLine distinguishes the learner's lock from the one with which harden starts by itself.
const ownLine = "# written in this test"

// writeSite exports the site, and returns its directory. The name needs escaping in a URL, as many users' names do.
func writeSite(t *testing.T) string {
	if !page.HasSimulator() {
		tier.Need(t, "The course", page.ErrNoSimulator)
	}
	dir := filepath.Join(t.TempDir(), "my 课程")
	if err := os.Mkdir(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	err := page.Site(t.Context(), func(name string, content func(io.Writer) error) error {
		file, err := os.Create(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		defer file.Close()
		return content(file)
	})
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestSite(t *testing.T) {
	dir := writeSite(t)
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	disk := "file://" + dir + "/"

	for _, from := range []struct{ name, site string }{{"disk", disk}, {"http", server.URL + "/"}} {
		t.Run("firefox/"+from.name, func(t *testing.T) {
			profile := t.TempDir()
			b, quit := startFirefox(t, profile)
			b.playCourse(from.site)
			quit()
			b, _ = startFirefox(t, profile)
			b.expectFinished(from.site)
			b.openItem(from.site, course.Find("write.own-lock"))
			b.awaitEditorText(ownLine)
		})
		t.Run("webkit/"+from.name, func(t *testing.T) { startWebKit(t).playCourse(from.site) })
	}
	t.Run("firefox/released", func(t *testing.T) { testReleasedStorage(t, dir, disk) })
	t.Run("firefox/shared", func(t *testing.T) { testReleasedSharedStorage(t, disk) })
	t.Run("firefox/incomplete", func(t *testing.T) { testIncompleteSite(t, dir, disk) })
}

// playCourse finishes every item in order. It leaves a page only by Continue.
func (b *browser) playCourse(site string) {
	b.openIndex(site)
	b.pressContinue()
	for _, chapter := range course.Chapters() {
		if chapter.Number > 1 { // Start leads straight to the opening game
			b.passScreen(fmt.Sprint("chapter-", chapter.Number))
		}
		for _, item := range chapter.Items {
			b.playItem(item)
			b.pressContinue()
		}
		b.passScreen(fmt.Sprint("learned-", chapter.Number))
	}
	b.await(`document.querySelector("#end.open #own:not([hidden])")`)
	b.capture("end")
	b.expectFinished(site)
	b.capture("index")
}

func (b *browser) passScreen(id string) {
	b.await(fmt.Sprintf(`document.activeElement.matches("#%s.open")`, id))
	b.pressContinue()
}

func (b *browser) playItem(item *course.Item) {
	b.awaitItem(item)
	if b.has("#unsaved:not([hidden])") {
		b.Errorf("%s says that it cannot keep the progress", item.ID())
	}
	switch item.Name {
	case "own-lock":
		b.submit(ownLine + "\n" + b.solution(item))
	case "harden":
		b.awaitEditorText(ownLine)
		b.finish(item)
	default:
		b.finish(item)
	}
	b.capture(item.ID())
}

// expectFinished checks that the index marks every item.
func (b *browser) expectFinished(site string) {
	b.openIndex(site)
	for _, item := range course.Items() {
		if !b.has(markSelector(item)) {
			b.Errorf("the index does not mark %s", item.ID())
		}
	}
}

func markSelector(item *course.Item) string {
	return fmt.Sprintf(`a[data-stop=%q] .completed:not([hidden])`, item.ID())
}

// A released site left each page's entries in that file's own storage. Opening the page shares them.
func testReleasedStorage(t *testing.T, dir, site string) {
	b, _ := startFirefox(t, t.TempDir())
	ownLock := course.Find("write.own-lock")
	withFile(t, filepath.Join(dir, "own-lock.html"), []byte("<title>a released page</title>"), func() {
		b.open(site + "own-lock.html")
		b.evaluate(`localStorage.setItem("lockstep.completed.solved:own-lock", "true")`)
		b.evaluate(fmt.Sprintf(`localStorage.setItem("lockstep.draft.own-lock.herd.star", %q)`, ownLine+"\n"+b.solution(ownLock)))
	})
	b.openIndex(site)
	if b.has(markSelector(ownLock)) {
		t.Fatal("this Firefox has one storage for all files, so the test does not reproduce a user's")
	}
	b.openItem(site, ownLock)
	b.awaitEditorText(ownLine)
	b.openItem(site, course.Find("write.harden"))
	b.awaitEditorText(ownLine)
	b.openIndex(site)
	if !b.has(markSelector(ownLock)) {
		t.Error("the index lacks the released mark")
	}
}

// Release 18805453 kept the entries of all pages in the storage of storage.html.
func testReleasedSharedStorage(t *testing.T, site string) {
	var profile struct {
		Storage, Sessions, Drafts map[string]string
		Marks                     []string
		Step                      int // at which Continue opens the lesson, counting from 0
	}
	text, err := os.ReadFile("../stored/testdata/18805453/browser/disk.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &profile); err != nil {
		t.Fatal(err)
	}
	b, _ := startFirefox(t, t.TempDir())
	b.open(site + "storage.html")
	for key, value := range profile.Storage {
		b.do(execute, object{"script": "localStorage.setItem(...arguments)", "args": []string{key, value}})
	}

	b.openIndex(site)
	for _, item := range course.Items() {
		if got, want := b.has(markSelector(item)), slices.Contains(profile.Marks, item.ID()); got != want {
			t.Errorf("%s is marked as finished: %v, want %v", item.ID(), got, want)
		}
	}
	// An item's address can change between releases, so follow Continue and check where it leads.
	b.pressContinue()
	b.awaitItem(course.Find(profile.Storage["lockstep.position"]))
	b.await(fmt.Sprintf(`document.getElementById("count").textContent.startsWith("%d / ")`, profile.Step+1))

	for page, command := range profile.Sessions {
		b.open(site + page)
		b.awaitText("#output", command)
	}
	for page, draft := range profile.Drafts {
		b.open(site + page)
		b.await(editorExpr + `?.querySelector(".cm-line")`)
		shown := fmt.Sprint(b.evaluate(editorExpr + `.querySelector(".cm-content").textContent`))
		for line := range strings.Lines(draft) {
			if !strings.Contains(shown, strings.TrimSpace(line)) {
				b.Errorf("the draft of %s lacks %q", page, line)
			}
		}
	}
}

// Without the shared page, the course still starts, and says that it may lose the progress.
func testIncompleteSite(t *testing.T, dir, site string) {
	b, _ := startFirefox(t, t.TempDir())
	for _, name := range []string{"storage.html", "storage.js"} {
		withFile(t, filepath.Join(dir, name), nil, func() {
			b.openIndex(site)
			b.awaitText("#unsaved:not([hidden])", "may be lost")
			b.capture("index-without-" + name)
			b.openItem(site, course.Items()[0])
			b.awaitText("#unsaved:not([hidden])", "may be lost")
			b.capture("item-without-" + name)
		})
	}
}

// withFile runs test while a file has other content, or is missing if that is nil.
func withFile(t *testing.T, file string, content []byte, test func()) {
	aside := file + ".aside"
	if err := os.Rename(file, aside); err != nil {
		t.Fatal(err)
	}
	defer os.Rename(aside, file)
	if content != nil {
		if err := os.WriteFile(file, content, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	test()
}
