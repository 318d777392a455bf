// The dialog that shows the list of a lock's earlier texts, and restores one.

import { button, html } from "./dom.js";

/** @import { Say } from "./dom.js" */
/** @import { Kept } from "./kept.js" */

/** @type {Record<string, [role: string, key: string] | undefined>} by the result of a grade */
const gradeLabels = {
  passed: ["holder", "restore.passed"],
  failed: ["bad", "restore.failed"],
  inconclusive: ["note", "restore.inconclusive"],
};

/**
 * @param {Kept} kept
 * @param {Say} say
 */
function caption({ time, grade }, say) {
  const [role, key] = gradeLabels[grade?.result ?? ""] ?? ["faint", "restore.ungraded"];
  const when = new Date(time).toLocaleString(document.documentElement.lang, { dateStyle: "medium", timeStyle: "medium" });
  return html("span", {}, html("b", { class: role }, say(key)), " ", html("small", {}, time > 0 ? when : say("restore.undated")));
}

/**
 * Returns a text with a mark on each line that the editor lacks. The texts are long and alike, so that is what tells them apart.
 * @param {string} text
 * @param {Set<string>} editorLines
 */
function preview(text, editorLines) {
  const lines = text.split(/(?<=\n)/).map(line => (editorLines.has(line.trimEnd()) ? line : html("mark", {}, line)));
  return html("pre", { tabindex: 0 }, ...lines);
}

/**
 * Shows the list in a dialog.
 * @param {Kept[]} all
 * @param {object} editor
 * @param {string} editor.shown its text
 * @param {string | undefined} editor.work the text that is the work
 * @param {(text: string) => void} editor.restore
 * @param {(...content: Node[]) => void} dialog
 * @param {Say} say
 */
export function showEarlierTexts(all, { shown, work, restore }, dialog, say) {
  const editorLines = new Set(shown.split("\n").map(line => line.trimEnd()));
  const items = all.map(kept => {
    const { text, grade } = kept;
    const choice = text === shown
      ? html("span", { class: "faint" }, say("restore.shown"))
      : button(say(text === work ? "restore.work" : "restore"), () => restore(text));
    return html("li", { class: "kept", "data-result": grade?.result ?? "" }, html("p", {}, caption(kept, say), choice), preview(text, editorLines));
  });
  dialog(html("h2", {}, say("restore.title")), html("p", {}, say("restore.about")), html("ol", { class: "earlier-texts" }, ...items));
  for (const item of items) {
    item.querySelector("pre")?.scrollTo({ top: item.querySelector("mark")?.offsetTop });
  }
}
