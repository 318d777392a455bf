// The ending of the course offers the learner's own lock as a file, for the finale on real servers.

import { byId } from "./dom.js";
import { earlierAnswer } from "./drafts.js";

/** Offers the answer that the finale plays. Without one, the ending runs the bundled lock. */
export function offerOwnLock() {
  const code = earlierAnswer(byId("end").dataset.answer ?? "");
  byId("own").hidden = !code;
  byId("bundled").hidden = Boolean(code);
  byId("download").setAttribute("href", `data:application/octet-stream,${encodeURIComponent(code || "")}`);
}

/** Shows only the advice that holds on the learner's system. */
export function chooseCommands() {
  const system = navigator.userAgent.includes("Windows") ? "windows" : "unix";
  for (const element of byId("end").querySelectorAll("[data-system]")) {
    element.toggleAttribute("hidden", element.getAttribute("data-system") !== system);
  }
}
