// The ending of the course offers the learner's own lock as a file, for the finale on real servers.

import { byId } from "./dom.js";
import { latestAnswer } from "./work.js";

/** Offers the answer that the finale plays, and says whether it has passed. Without one, the ending runs the bundled lock. */
export function offerOwnLock() {
  const notes = [...byId("own").querySelectorAll("[data-lesson]")];
  const answer = latestAnswer(notes.map(note => note.getAttribute("data-lesson") ?? ""));
  const result = ["passed", "failed"].find(known => known === answer?.grade?.result) ?? "unknown";
  byId("own").hidden = !answer;
  byId("bundled").hidden = Boolean(answer);
  byId("download").setAttribute("href", `data:application/octet-stream,${encodeURIComponent(answer?.text ?? "")}`);
  for (const note of notes) note.toggleAttribute("hidden", note.getAttribute("data-lesson") !== answer?.lesson);
  for (const part of byId("own").querySelectorAll("[data-result]")) part.toggleAttribute("hidden", part.getAttribute("data-result") !== result);
}

/** Shows only the advice that holds on the learner's system. */
export function chooseCommands() {
  const system = navigator.userAgent.includes("Windows") ? "windows" : "unix";
  for (const element of byId("end").querySelectorAll("[data-system]")) {
    element.toggleAttribute("hidden", element.getAttribute("data-system") !== system);
  }
}
