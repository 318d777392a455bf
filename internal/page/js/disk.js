// Delays the start of a site's page until its storage is ready.

import { globals } from "./local.js";

/**
 * Runs a page's script once the storage is ready. From disk, that may be after the page's load event, so the root
 * element has the attribute data-starting until the script has run.
 * @param {() => Promise<unknown>} runScript
 */
export async function startPage(runScript) {
  const root = document.documentElement;
  if (location.protocol === "file:") {
    root.dataset.starting = "";
    await connectStorage();
  }
  await runScript();
  delete root.dataset.starting;
}

async function connectStorage() {
  const script = document.createElement("script");
  script.src = "storage.js"; // disk-client.js
  await new Promise(resolve => {
    script.onload = resolve;
    script.onerror = resolve;
    document.head.append(script);
  });
  globals.lockstepDisk ??= { ready: Promise.resolve(), failed: true };
  await globals.lockstepDisk.ready;
}
