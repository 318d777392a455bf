// Downloads the simulator into the browser's cache while the learner reads a page that does not need it.

/** @param {string} url */
export function prefetch(url) {
  const { connection } = /** @type {{connection?: {saveData: boolean}}} */ (/** @type {unknown} */ (navigator));
  if (!location.protocol.startsWith("http") || connection?.saveData) return;
  fetch(url, { priority: "low" })
    .then(response => response.blob()) // a body that is not read may not be stored
    .catch(() => {}); // the page that needs the simulator loads it again, and reports a failure
}
