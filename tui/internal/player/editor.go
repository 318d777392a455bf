package player

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/exercise"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/keys"
	"lockstep/internal/text/textfile"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/textedit"
)

// editor is the built-in text editor, which is used if no external editor is configured.
type editor struct {
	baseOverlay
	file     string
	original string
	onDisk   string // the file's bytes when it was opened
	area     textedit.Area
	history  *editHistory
	guide    guide
	menu     help.Menu
	problem  *problem // the error under a line, or nil

	draft    *progress.Draft
	draftErr error // why the latest draft could not be written, or nil
}

// newEditor returns an editor at a position in the branch's lock file, or else says why the file cannot be edited. If there is
// no position, it returns to the last save, or else chooses one.
func newEditor(wb workbench, history *editHistory, at textedit.Position) (e *editor, refusal string) {
	b, file := wb.branch, wb.branch.lockFile
	userio.RemoveAbandoned(filepath.Dir(file))
	text, err := wb.files.store.Read(file)
	if errors.Is(err, fs.ErrNotExist) && b.copyText != "" {
		text, err = b.copyText, nil
	}
	if err != nil {
		return nil, i18n.ErrorText(err)
	}
	if problem := textfile.CheckEncoding(textfile.Decode(text)); problem != nil {
		return nil, i18n.ErrorText(fmt.Errorf("%s:%w", shellPath(file), problem))
	}
	e = &editor{file: file, onDisk: text, history: history}
	e.history.run = textedit.NoRun
	if b.verdict != nil {
		e.guide.verdict = wb.judge()
	}
	code := e.translate(e.onDisk)
	if !textedit.CanHold(code) || hasReplacedBytes(e.onDisk, code) {
		return nil, format(wb.look, "lock.unsupported", "file", shellPath(file))
	}
	at = cmp.Or(at, e.history.savedAt)
	if isBlank := !strings.Contains(code, "def "); b.needsFix && (at.Line == 0 || isBlank) {
		at = textedit.Position{Line: exercise.FirstLine(wb.original.rec.Plan, code)}
		e.area.ScrollCursorToTop()
	}
	e.area.Set(code, at)
	e.original = code
	e.problem = newProblem(b.lineError)
	e.draft = wb.files.store.NewDraft(file)
	return e, ""
}

// hasReplacedBytes reports whether decoding may have put U+FFFD in place of damaged contents, which a save would destroy.
func hasReplacedBytes(contents, code string) bool {
	return !utf8.ValidString(contents) && strings.ContainsRune(code, utf8.RuneError)
}

func (e *editor) isModified() bool { return e.area.String() != e.original }

// translate converts the contents of a file to the text that the editor shows.
func (e *editor) translate(contents string) string {
	code, restore := i18n.TranslateRecipe(textfile.ExpandTabs(textfile.Decode(contents)))
	e.history.restorers = append(e.history.restorers, restore)
	return code
}

// retranslate shows the comments of the code, and the verdict, in the display language.
func (e *editor) retranslate(from host) request {
	wb := from.workbench()
	text, original := e.restoreComments(e.area.String()), e.restoreComments(e.original)
	e.area.Set(e.translate(text), e.area.Cursor())
	e.original = e.translate(original)
	if wb.branch.verdict != nil {
		e.guide.verdict = wb.judge()
	}
	return nil
}

// restoreComments undoes the translation of comments.
func (e *editor) restoreComments(code string) string {
	for _, restore := range e.history.restorers {
		code = restore(code)
	}
	return code
}

func (*editor) screen() *keys.Screen { return keys.Editor }

func (e *editor) keyHints(from host) []look.KeyHint {
	if e.menu.IsOpen() {
		return keybar.Of(keys.EditorMenu)
	}
	hints := keybar.Hints(keys.Editor, keys.Run, keys.Menu, keys.Undo, keys.Redo, keys.Restart, keys.Help)
	if from.workbench().branch.needsFix {
		hints[1].Label = keytext.Label("exercise-menu")
	}
	return hints
}

func (e *editor) handleKey(from host, k tea.KeyPressMsg) request {
	wb := from.workbench()
	action := keys.Editor.ActionOf(k.String())
	if wb.isTooSmall { // the user would not see the menu, or what a key deletes or saves
		e.menu.Close()
		if action == keys.Menu {
			return e.leave(wb)
		}
		return nil
	}
	return e.tracking(func() request { return e.actOnKey(wb, k) })
}

// actOnKey runs the action of a key or, if it has none, passes it to the text.
func (e *editor) actOnKey(wb workbench, k tea.KeyPressMsg) (result request) {
	actions := e.actions(wb, &result)
	if second, ok := keyAfterEscape(k, actions); ok {
		e.menu.Open()
		k = second
	}
	cmd, isAction := e.menu.Key(k, actions)
	switch {
	case isAction:
	case keys.Editor.ActionOf(k.String()) == keys.Menu:
		e.menu.Open()
	default:
		e.change(textedit.RunOf(k), func() { result = refusalOfEdit(wb, e.area.Key(k)) })
	}
	return inOrder{result, command(cmd)}
}

func (e *editor) handlePaste(from host, text string) request {
	wb := from.workbench()
	e.menu.Close() // the paste belongs in the text beneath, and must not be lost
	if wb.isTooSmall {
		return nil
	}
	return e.tracking(func() (result request) {
		e.change(textedit.NoRun, func() { result = refusalOfEdit(wb, e.area.Insert(text)) })
		return result
	})
}

// tracking calls act. If that changes the text, it updates the draft and the position of the problem.
func (e *editor) tracking(act func() request) request {
	before, cursor := e.area.String(), e.area.Cursor()
	result := act()
	if e.area.String() == before {
		return result
	}
	e.problem.follow(before, e.area.String(), min(cursor.Line, e.area.Cursor().Line))
	return inOrder{result, command(e.updateDraft())}
}

// offerReset asks before it restores the original code. Undo brings the user's code back, but only until the player closes.
func (e *editor) offerReset(wb workbench) request {
	code := wb.files.originalCode(e.file)
	if e.translate(code) == e.area.String() {
		return notify(format(wb.look, "notice.reset.same"))
	}
	reset := func() request {
		e.change(textedit.NoRun, func() { e.area.Set(e.translate(code), textedit.Position{}) })
		wb.branch.setError(nil)
		e.problem = nil
		return inOrder{notify(format(wb.look, "notice.reset")), command(e.updateDraft())}
	}
	return askFirst{phraseOf(wb.look, "reset.confirm"), reset}
}

// offerSolution asks before it shows the solution, because its key redraws the screen in most other programs.
func (e *editor) offerSolution(wb workbench) request {
	if !wb.branch.report(wb.look).HasSolution() {
		return nil
	}
	show := func() request { return wb.showSolution(e.area.String()) }
	return askFirst{phraseOf(wb.look, "solution.confirm"), show}
}

// close discards any changes.
func (e *editor) close() request {
	e.draft.Close()
	return closeEditor{}
}

// refusalOfEdit returns the notice for the error of an edit, or nil if there is none.
func refusalOfEdit(wb workbench, err error) request {
	if errors.Is(err, textedit.ErrTooLarge) {
		return notify(format(wb.look, "notice.toolarge", "size", strconv.Itoa(textedit.MaxSize>>10)))
	}
	return nil
}

// save writes the file and repeats the run with the new lock code. If the file has changed on disk, or exists but
// cannot be read, it first asks for confirmation.
func (e *editor) save(wb workbench) request {
	if text, err := wb.files.store.Read(e.file); errors.Is(err, fs.ErrNotExist) || err == nil && text == e.onDisk {
		return e.write(wb)
	}
	return askFirst{phraseOf(wb.look, "lock.conflict", "file", filepath.Base(e.file)), func() request { return e.overwrite(wb) }}
}

// overwrite backs up the version on disk and then writes the file.
func (e *editor) overwrite(wb workbench) request {
	var backup string
	text, err := wb.files.store.Read(e.file)
	if err == nil {
		backup, err = userio.WriteNew(e.file+".bak", []byte(text))
	}
	if err != nil {
		return notify(format(wb.look, "save.failed", "why", i18n.ErrorText(err)))
	}
	return inOrder{notify(format(wb.look, "lock.backup", "file", shellPath(backup))), e.write(wb)}
}

// write saves the text and runs it. If the file cannot be written, the code runs from memory.
func (e *editor) write(wb workbench) request {
	text := strings.TrimRight(e.restoreComments(e.area.String()), "\n") + "\n"
	if strings.Contains(e.onDisk, "\r\n") {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	var failure notify
	if err := wb.files.store.Write(e.file, text); err != nil {
		failure = notify(format(wb.look, "lock.unsaved", "why", i18n.ErrorText(err)))
	}
	e.history.savedAt = e.area.Cursor()
	e.draft.Close()
	return inOrder{failure, dismiss{}, runCode{}}
}

func (e *editor) view(from host, w, h int) []string {
	wb := from.workbench()
	return e.menu.Over(wb.look, e.panels(wb, w, h), w, e.actions(wb, new(request)))
}

// panels renders the code and the guide.
func (e *editor) panels(wb workbench, w, h int) []string {
	verdict := wb.branch.verdict
	e.guide.outdated = verdict != nil && !verdict.judges(e.restoreComments(e.area.String()))
	if wb.hasFoldedWindow {
		e.guide.omitsError = e.problem.fitsIn(wb.look, w/2, h-2)
		return chrome.JoinColumns(wb.look, e.codeView(wb, chrome.LeftWidth(w), h), e.guide.view(wb.task, chrome.RightWidth(w), h, h), w, h)
	}
	guideWidth, guideHeight := e.guide.size(wb.task, w, h)
	codeHeight := h
	if guideWidth == w {
		codeHeight -= guideHeight
	}
	e.guide.omitsError = e.problem.fitsIn(wb.look, w/2, codeHeight-2)
	if guideWidth < w {
		return look.Beside(e.codeView(wb, w-guideWidth, h), e.guide.view(wb.task, guideWidth, h, h))
	}
	const minCodeHeight = 5
	panel := e.guide.view(wb.task, w, guideHeight, h-minCodeHeight)
	return append(e.codeView(wb, w, h-len(panel)), panel...)
}

func (e *editor) codeView(wb workbench, w, h int) []string {
	title := format(wb.look, "title.editor", "file", filepath.Base(e.file))
	if e.draftErr != nil { // a notice would vanish with the next key
		title = wb.look.Paint(look.Bad, format(wb.look, "draft.failed", "why", i18n.ErrorText(e.draftErr)))
	}
	color := func(line string) []textedit.Piece { return colorLine(wb.look, line) }
	style := textedit.Style{Color: color, Note: e.problem.note(wb.look), MarksCaret: wb.look.MarksClicks}
	rows := wb.look.FitAll(e.area.View(w-4, h-2, style), w-4, h-2)
	for i, row := range rows {
		rows[i] = click.Item(wb.look, editorRows, i, row)
	}
	return wb.look.Box(title, look.Indent(rows), w, h, true)
}

// editorRows is the ID that identifies the rows of code in mouse clicks.
const editorRows = "code"

// handleHit moves the cursor to a click on the code.
func (e *editor) handleHit(hit click.Hit) {
	if hit.List == editorRows {
		e.change(textedit.NoRun, func() { e.area.MoveToCell(hit.X, hit.Index) })
	}
}
