// The ending of the course offers the learner's own lock as a file, for the finale on real servers.

import { firstWork } from "./answers.js";
import { byId } from "./dom.js";
import { gradeOf } from "./kept.js";

/** Offers the lock that the finale plays, with its code and its grade. Without one, the ending runs the bundled lock. */
export function offerOwnLock() {
  const exercises = [...byId("own").querySelectorAll("[data-lesson]")].map(element => ({
    element,
    lesson: element.getAttribute("data-lesson") ?? "",
    starter: element.getAttribute("data-starter") ?? "",
  }));
  const work = firstWork(exercises);
  byId("own").hidden = !work;
  byId("bundled").hidden = Boolean(work);
  if (!work) return;

  const { result, notes = [], halted, language } = gradeOf(work.name, work.text) ?? {};
  const shown = [["passed", "failed"].find(known => known === result) ?? "unknown"];
  if (notes.length > 0) shown.push("noted");
  if (halted) shown.push("halted");
  byId("download").setAttribute("href", `data:application/octet-stream,${encodeURIComponent(work.text)}`);
  byId("own-text").textContent = work.text;
  byId("own-notes").textContent = language === document.documentElement.lang ? [halted ?? "", ...notes].join(" ").trim() : "";
  for (const exercise of exercises) exercise.element.toggleAttribute("hidden", exercise !== work.exercise);
  for (const part of byId("own").querySelectorAll("[data-result]")) {
    part.toggleAttribute("hidden", !shown.includes(part.getAttribute("data-result") ?? ""));
  }
}

/** Shows only the advice that holds on the learner's system. */
export function chooseCommands() {
  const system = navigator.userAgent.includes("Windows") ? "windows" : "unix";
  for (const element of byId("end").querySelectorAll("[data-system]")) {
    element.toggleAttribute("hidden", element.getAttribute("data-system") !== system);
  }
}
