// Defines the basic terms at the first step of a lesson, for users who have not completed one yet.

import { byId, html } from "./dom.js";
import { hasProgress } from "./progress.js";

/**
 * Shows the given terms and their definitions, or hides the introduction if there are none.
 * @param {[string, string][] | undefined} terms
 */
export function showIntroduction(terms = []) {
  const list = byId("introduction");
  list.hidden = terms.length === 0 || hasProgress();
  list.replaceChildren(...terms.map(([name, means]) => html("div", {}, html("dt", {}, name), html("dd", {}, means))));
}
