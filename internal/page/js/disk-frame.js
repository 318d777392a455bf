// The script of storage.html, which keeps the entries of a site that was opened from disk. See disk-client.js.

/**
 * @typedef {{set?: Record<string, string>, remove?: string}} Request
 * @typedef {object} Reply
 * @property {Record<string, string> | null} entries null if the storage is forbidden or full
 * @property {boolean} answers whether a request has caused the reply
 */

/** @param {string} key */
const isOurs = key => key.startsWith("lockstep.");

/**
 * Applies a request, if there is one, and sends all entries to the page.
 * @param {Request} [request]
 */
function reply(request) {
  let entries = null;
  try {
    for (const [key, value] of Object.entries(request?.set ?? {})) {
      if (isOurs(key)) localStorage.setItem(key, value);
    }
    if (request?.remove && isOurs(request.remove)) localStorage.removeItem(request.remove);
    entries = Object.fromEntries(Object.entries(localStorage).filter(([key]) => isOurs(key)));
  } catch {
    // The page tells the learner.
  }
  parent.postMessage({ entries, answers: request !== undefined }, "*");
}

// A published site does not need this page, and any other site could open it in a frame.
if (location.protocol === "file:" && parent !== self) {
  addEventListener("message", event => {
    if (event.source === parent) reply(event.data);
  });
  addEventListener("storage", () => reply()); // another tab has changed an entry
  reply();
}

export {};
