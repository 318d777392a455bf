// The dialog that restores a kept text.

import { button, html } from "./dom.js";
import { slot } from "./kept.js";
import { olderDrafts } from "./work-upgrade.js";

/** @typedef {{kind: "replaced" | "passed" | "older", text: string}} Kept */

/**
 * Returns the kept texts that differ from the editor's.
 * @param {import("./work.js").Work} work
 * @param {string[]} former the names under which earlier releases stored it
 */
export function restorable({ name, shown, isExpendable }, former) {
  /** @type {Kept[]} */
  const all = [
    { kind: "passed", text: slot("passed", name).answer().text ?? "" },
    { kind: "replaced", text: slot("replaced", name).get() ?? "" },
  ];
  for (const text of olderDrafts([name, ...former])) all.push({ kind: "older", text });
  const isFirst = (/** @type {Kept} */ kept) => kept === all.find(({ text }) => text === kept.text);
  return all.filter(kept => kept.text !== shown && !isExpendable(kept.text) && isFirst(kept));
}

/**
 * @param {Kept[]} all
 * @param {import("./dom.js").Say} say
 * @param {(kept: Kept) => void} restore
 */
export function restoreView(all, say, restore) {
  const choices = all.map(kept => html("div", { class: "kept", "data-kind": kept.kind },
    button(say(`restore.${kept.kind}`), () => restore(kept)),
    html("pre", { tabindex: 0 }, kept.text)));
  return [html("h2", {}, say("restore")), html("p", {}, say("restore.undo")), ...choices];
}
