// Plays a driven run out. If that takes long, a dialog shows the progress and lets the user cancel.

import { button, byId, html } from "./dom.js";

/** A shorter wait, in milliseconds, shows no dialog, so that the page does not flicker. */
const dialogDelay = 300;

/**
 * Returns the run that has been played out, or undefined if the user has cancelled or left for another run.
 * @param {import("./simulator.js").Simulator} simulator
 * @param {string} link of the driven run
 * @param {import("./dom.js").Say} say
 * @param {(...content: Node[]) => void} showDialog
 * @returns {Promise<unknown>} simulator.openResponse in Go
 */
export async function playOut(simulator, link, say, showDialog) {
  const dialog = /** @type {HTMLDialogElement} */ (byId("about"));
  const status = html("p", { id: "finishing" }, say("running"));
  const request = new AbortController();
  const cancel = () => request.abort();
  const showProgress = (/** @type {number} */ events) => (status.textContent = say("finish.events", { events: String(events) }));
  const timer = setTimeout(() => {
    showDialog(html("h2", {}, say("finish.title")), status, html("p", {}, button(say("finish.cancel"), () => dialog.close())));
    dialog.addEventListener("close", cancel);
  }, dialogDelay);
  addEventListener("popstate", cancel); // it precedes hashchange, whose request needs a free simulator
  try {
    return await simulator.ask({ ask: "finish", link }, showProgress, request.signal);
  } catch (error) {
    if (request.signal.aborted) return undefined;
    throw error;
  } finally {
    clearTimeout(timer);
    removeEventListener("popstate", cancel);
    dialog.removeEventListener("close", cancel);
    if (status.isConnected) dialog.close();
  }
}
