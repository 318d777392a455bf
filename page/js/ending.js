// The ending of the course offers the learner's own lock as a file.

import { byId } from "./dom.js";
import { earlierAnswer } from "./drafts.js";
import { isCompleted } from "./progress.js";

/**
 * Offers the answer to the last exercise that the learner has solved, or else tried. Without one, the ending runs a bundled lock.
 * @param {string[]} lessons those in which the learner writes a lock, in order
 */
export function offerOwnLock(lessons) {
  const solved = lessons.filter(lesson => isCompleted(`solved:${lesson}`));
  const code = [...lessons, ...solved].map(earlierAnswer).findLast(Boolean);
  byId("own").hidden = !code;
  byId("bundled").hidden = Boolean(code);
  byId("download").setAttribute("href", `data:application/octet-stream,${encodeURIComponent(code || "")}`);
}

/** Shows only the commands that work on the learner's system. */
export function chooseCommands() {
  const system = navigator.userAgent.includes("Windows") ? "windows" : "unix";
  for (const element of byId("end").querySelectorAll("[data-system]")) {
    element.toggleAttribute("hidden", element.getAttribute("data-system") !== system);
  }
}
