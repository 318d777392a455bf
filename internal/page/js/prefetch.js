// Downloads files into the browser's cache while the learner reads a page that does not need them.

/** @type {Set<string>} */
const requested = new Set();

/** Reports whether the user has asked the browser to download as little as possible. */
export function savesData() {
  const { connection } = /** @type {{connection?: {saveData: boolean}}} */ (/** @type {unknown} */ (navigator));
  return Boolean(connection?.saveData);
}

/** @param {string[]} urls */
export function prefetch(urls) {
  if (!location.protocol.startsWith("http") || savesData()) return;
  for (const url of urls) {
    if (requested.has(url)) continue;
    requested.add(url);
    fetch(url, { priority: "low" })
      .then(response => response.blob()) // a body that is not read may not be stored
      .catch(() => {}); // the page that needs the file loads it again, and reports a failure
  }
}
