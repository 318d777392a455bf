// The recipe editor, built on CodeMirror. It is delivered with the simulator.

import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { HighlightStyle, StreamLanguage, bracketMatching, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { python } from "@codemirror/legacy-modes/mode/python";
import { linter } from "@codemirror/lint";
import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, WidgetType, gutter, highlightActiveLineGutter, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

import { annotations } from "./annotations.js";
import { html } from "./dom.js";
import { ranked, spanOf } from "./focus.js";
import { keysOf } from "./keys.js";

export { undo } from "@codemirror/commands";

/**
 * An error or warning in a recipe (simulator.diagnostic in Go). Lines and columns start at 1; columns count code points.
 * @typedef {{line: number, column: number, message: string, warning?: boolean}} Diagnostic
 */

const highlighting = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--note)", fontWeight: "600" },
  { tag: tags.string, color: "var(--holder)" },
  { tag: tags.number, color: "var(--waiter)" },
  { tag: tags.comment, color: "var(--faint)", fontStyle: "italic" },
  { tag: [tags.definition(tags.variableName), tags.standard(tags.variableName)], color: "var(--voice)" },
]);

const theme = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { font: "var(--code-size, .85rem)/1.55 var(--mono)" },
  // The rest of a wrapped line is indented by an amount that no block has.
  ".cm-line": { paddingLeft: "calc(10ch + 4px)", textIndent: "-10ch" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-gutters": { background: "var(--raised)", color: "var(--faint)", border: "none" },
  ".cm-activeLineGutter": { background: "var(--hair)", color: "var(--ink)" },
  ".cm-clients": { minWidth: "calc(var(--clients-width, 5ch) + 8px)", color: "var(--waiter)", fontWeight: "600", textAlign: "right", whiteSpace: "nowrap" },
  ".cm-clients .cm-gutterElement": { paddingLeft: "4px" },
  ".cm-occupied": { background: "color-mix(in srgb, var(--waiter) 10%, transparent)" },
  ".cm-marked": { background: "color-mix(in srgb, var(--voice) 16%, transparent)", boxShadow: "inset 3px 0 var(--voice)" },
  ".cm-cause": { background: "color-mix(in srgb, var(--bad) 14%, transparent)", boxShadow: "inset 3px 0 var(--bad)" },
  "@media (forced-colors: active)": {
    ".cm-cause": { outline: "2px dotted", outlineOffset: "-2px" },
    ".cm-occupied": { outline: "1px dashed", outlineOffset: "-1px" },
    ".cm-marked": { outline: "2px solid Highlight", outlineOffset: "-2px" },
  },
  ".cm-unused, .cm-unused span:not(.line-note)": { color: "var(--faint)" },
  ".line-value": { display: "inline-block", marginLeft: "2ch", textIndent: "0", color: "var(--faint)", overflowWrap: "anywhere" },
  ".line-value.fresh": { color: "var(--ink)", fontWeight: "600" },
  ".line-note": { display: "block", marginLeft: "-6ch", textIndent: "-2ch", color: "var(--waiter)", overflowWrap: "anywhere" },
  ".cm-problem": { padding: ".1rem 6px", color: "var(--bad)", fontWeight: "600", whiteSpace: "pre-wrap", overflowWrap: "anywhere" },
  ".cm-tooltip": { background: "var(--raised)", borderColor: "var(--hair)", maxWidth: "30rem" },
  // The default underline is an image, which the page's content security policy forbids.
  ".cm-lintRange-error": { backgroundImage: "none", textDecoration: "underline wavy var(--bad)", color: "var(--bad)" },
  ".cm-lintRange-warning": { backgroundImage: "none", textDecoration: "underline dotted 2px var(--waiter)" },
});

/**
 * Replaces a selection before the browser does. It would keep the colors of the old text in a style attribute, which the page's
 * content security policy forbids.
 */
const typingOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== "insertText" || data === null || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
  compositionstart(_, view) {
    if (!view.state.selection.main.empty) view.dispatch(view.state.replaceSelection(""), { userEvent: "input.type" });
  },
});

/** @import { Line } from "./board.js" */

/** @type {import("@codemirror/state").StateEffectType<Line[]>} */
const setMarks = StateEffect.define();

/** The lines that the board marks. Any edit removes the marks, because they describe the text that was judged. */
const marks = StateField.define({
  create: () => /** @type {Line[]} */ ([]),
  update: (lines, { effects, docChanged }) => effects.find(effect => effect.is(setMarks))?.value ?? (docChanged ? [] : lines),
});

class Clients extends GutterMarker {
  /** @param {string[]} names */
  constructor(names) {
    super();
    this.text = names.join(" ");
  }

  toDOM() {
    return document.createTextNode(this.text);
  }
}

class Annotations extends WidgetType {
  /** @param {Line} line */
  constructor(line) {
    super();
    this.line = line;
  }

  toDOM() {
    return html("span", {}, ...annotations(this.line));
  }
}

/**
 * @param {import("@codemirror/state").Line} row
 * @param {Line} line
 */
function decorate({ from, to }, line) {
  const classes = [line.marked ? "cm-marked" : line.clients && "cm-occupied", line.unused && "cm-unused"].filter(Boolean);
  if (line.isCause) classes.push("cm-cause");
  return [
    ...(classes.length > 0 ? [Decoration.line({ class: classes.join(" ") }).range(from)] : []),
    ...(annotations(line).length > 0 ? [Decoration.widget({ widget: new Annotations(line), side: 1 }).range(to)] : []),
  ];
}

const boardMarks = [
  marks,
  gutter({
    class: "cm-clients",
    markers: ({ state }) =>
      RangeSet.of(state.field(marks).flatMap(({ number, clients }) => (clients ? new Clients(clients).range(state.doc.line(number).from) : []))),
  }),
  EditorView.decorations.compute([marks], state =>
    Decoration.set(state.field(marks).flatMap(line => decorate(state.doc.line(line.number), line)), true)),
];

/**
 * Shows the clients' positions, the values and the line of the selected move. It scrolls to the lines that explain the
 * move, as far as they fit.
 * @param {EditorView} view
 * @param {Line[]} listing
 */
export function mark(view, listing) {
  const { doc } = view.state;
  const lines = listing.filter(({ number }) => number > 0 && number <= doc.lines);
  view.dispatch({ effects: setMarks.of(lines) });
  revealRanked(view); // EditorView.scrollIntoView would also scroll a phone's page, past the verdict
  // The editor knows the heights of those lines only after it has drawn them.
  requestAnimationFrame(() => requestAnimationFrame(() => revealRanked(view)));
}

/** @param {EditorView} view */
function revealRanked(view) {
  const { doc } = view.state;
  const { scrollTop, clientHeight } = view.scrollDOM;
  const lines = ranked(view.state.field(marks)).filter(({ number }) => number <= doc.lines);
  const blocks = lines.map(line => view.lineBlockAt(doc.line(line.number).from));
  const padding = view.documentPadding.top; // the positions of blocks exclude it
  const span = spanOf(blocks.map(({ top, bottom }) => ({ top: top + padding, bottom: bottom + padding })), clientHeight);
  if (!span || (span.top >= scrollTop && span.bottom <= scrollTop + clientHeight)) return;
  view.scrollDOM.scrollTo({ top: Math.min(span.top, (span.top + span.bottom - clientHeight) / 2) });
}

class Problem extends WidgetType {
  /** @param {string} message */
  constructor(message) {
    super();
    this.message = message;
  }

  toDOM() {
    return html("div", { class: "cm-problem" }, `✗ ${this.message}`);
  }
}

/** @type {import("@codemirror/state").StateEffectType<import("@codemirror/view").DecorationSet>} */
const setProblem = StateEffect.define();

/** The error of the latest run, under its line. It stays while the user corrects the code. */
const problem = StateField.define({
  create: () => Decoration.none,
  update: (shown, { effects, changes }) => effects.find(effect => effect.is(setProblem))?.value ?? shown.map(changes),
  provide: field => EditorView.decorations.from(field),
});

/**
 * Shows an error under its line, and puts the cursor at it. Without an error, it removes the one that is shown.
 * @param {EditorView} view
 * @param {Diagnostic} [diagnostic]
 */
export function showError(view, diagnostic) {
  if (!diagnostic) return view.dispatch({ effects: setProblem.of(Decoration.none) });
  const { from } = locate(view.state, diagnostic);
  const widget = Decoration.widget({ widget: new Problem(diagnostic.message), block: true, side: 1 }).range(view.state.doc.lineAt(from).to);
  view.dispatch({ selection: { anchor: from }, effects: [setProblem.of(Decoration.set(widget)), EditorView.scrollIntoView(from, { y: "center" })] });
  view.focus();
}

/**
 * Focuses the editor, with the cursor at the end of a line if one is given.
 * @param {EditorView} view
 * @param {number} [number]
 */
export function editLine(view, number) {
  if (number && number <= view.state.doc.lines) view.dispatch({ selection: { anchor: view.state.doc.line(number).to }, scrollIntoView: true });
  view.focus();
}

/**
 * Converts a diagnostic to the range of the word that it points to.
 * @param {import("@codemirror/state").EditorState} state
 * @param {Diagnostic} diagnostic
 * @returns {import("@codemirror/lint").Diagnostic}
 */
function locate(state, { line, column, message, warning }) {
  const row = state.doc.line(Math.max(1, Math.min(line, state.doc.lines)));
  const offset = row.from + [...row.text].slice(0, Math.max(0, column - 1)).join("").length;
  const { from, to } = state.wordAt(offset) ?? row;
  return { from, to, message, severity: warning ? "warning" : "error" };
}

/**
 * Replaces the whole text as one step that can be undone.
 * @param {EditorView} view
 * @param {string} text
 */
export function replaceText(view, text) {
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, annotations: isolateHistory.of("full") });
}

/** @type {Record<string, string>} CodeMirror's names for the parts of a key's name in the table */
const keyParts = { ctrl: "Mod", enter: "Enter", esc: "Escape", f1: "F1" };

/** @param {string} key */
const editorKeyName = key => key.split("+").map(part => keyParts[part] ?? part).join("-");

/**
 * Opens an editor in an empty element.
 * @param {HTMLElement} host
 * @param {object} options
 * @param {string} options.text
 * @param {string[]} [options.opensAt] exercise.Openings in Go; without it, the editor opens at the top
 * @param {string} options.label the accessible name
 * @param {(text: string) => Promise<Diagnostic[]>} options.lint called when typing pauses
 * @param {(text: string) => void} options.onChange
 * @param {() => void} options.onRun
 * @param {() => void} options.onClose
 * @param {() => void} options.onHelp moves the focus to the help, because Tab indents
 */
export function openEditor(host, { text, opensAt, label, lint, onChange, onRun, onClose, onHelp }) {
  /** @type {(name: string, action: () => void) => import("@codemirror/view").KeyBinding[]} */
  const bindAll = (name, action) => keysOf("page-editor", name).map(key => bind(editorKeyName(key), action));

  /** @type {(key: string, action: () => void) => import("@codemirror/view").KeyBinding} */
  const bind = (key, action) => ({
    key,
    run() {
      action();
      return true;
    },
  });
  const view = new EditorView({
    doc: text,
    // In a shadow root, CodeMirror uses constructed style sheets, which the content security policy allows.
    parent: host.attachShadow({ mode: "open" }),
    extensions: [
      boardMarks,
      problem,
      lineNumbers(),
      highlightActiveLineGutter(),
      history(),
      typingOverSelection,
      EditorView.lineWrapping,
      bracketMatching(),
      StreamLanguage.define(python),
      indentUnit.of("    "),
      syntaxHighlighting(highlighting),
      theme,
      keymap.of([...bindAll("run", onRun), ...bindAll("back", onClose), ...bindAll("guide", onHelp)]),
      keymap.of([indentWithTab, ...defaultKeymap, ...historyKeymap]),
      linter(async ({ state }) => (await lint(state.doc.toString())).map(found => locate(state, found))),
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.updateListener.of(update => {
        if (update.docChanged) onChange(update.state.doc.toString());
      }),
    ],
  });
  if (opensAt) {
    const code = "\n" + view.state.doc; // unlike text, it has no carriage returns
    const anchor = opensAt.map(start => code.indexOf("\n" + start)).find(at => at >= 0) ?? view.state.doc.length;
    view.dispatch({ selection: { anchor } });
    // EditorView.scrollIntoView would also scroll a phone's page, past the task.
    view.requestMeasure({ read: () => view.lineBlockAt(anchor).top, write: top => view.scrollDOM.scrollTo({ top }) });
  }
  view.focus();
  return view;
}
