// Delays the start of a site's page until its storage is ready.

import { globals } from "./local.js";

/** Resolves at once, unless the site was opened from disk. */
export async function storageReady() {
  if (location.protocol !== "file:") return;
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
