// Loads the script that all pages of one kind share in a site. A plain script element would need a looser
// content security policy, because browsers cannot verify the hash of a script that is read from disk.

import { startPage } from "./disk.js";
import { html } from "./dom.js";

/** @type {KeyboardEvent[]} the keys that were pressed before the script could handle them */
const keys = [];
const loading = new AbortController();
addEventListener("keydown", event => event.target === document.body && keys.push(event), { signal: loading.signal });

const { script: src = "", missing = "" } = document.body.dataset;
const script = html("script", { src });
script.addEventListener("load", () => {
  loading.abort();
  for (const event of keys) document.body.dispatchEvent(new KeyboardEvent("keydown", event));
});
script.addEventListener("error", () => document.querySelector("main")?.replaceChildren(missing.replace("{file}", src.split("?")[0])));
startPage(() => new Promise(resolve => {
  script.addEventListener("load", resolve);
  script.addEventListener("error", resolve);
  document.head.append(script);
}));
