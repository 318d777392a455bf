// Remembers the language in which the learner works, so that the site's root address opens in it.

import { siteStore } from "./local.js";

const key = "lockstep.language";

/** Reports whether the address is the site's root or its index, which name no language. */
const isRoot = () => /\/(index(\.html)?)?$/.test(location.pathname);

/** Reports whether Back, Forward or a reload has opened the page. Each must show the page that the learner left. */
function isRevisit() {
  return performance.getEntriesByType("navigation").some(entry => entry instanceof PerformanceNavigationTiming && entry.type !== "navigate");
}

/** Prepares the links to the page's translations. The root follows the one in the stored language, and other pages store their own. */
export function keepLanguage() {
  const links = [...document.querySelectorAll("a")].filter(link => link.hreflang);
  for (const link of links) {
    link.search = location.search;
    // Store the choice at once, or the root would undo it. The context menu can open the link too.
    for (const type of ["click", "auxclick", "contextmenu"]) link.addEventListener(type, () => siteStore.set(key, link.hreflang));
  }
  const stored = links.find(link => link.hreflang === siteStore.get(key));
  if (stored && isRoot() && !isRevisit()) location.replace(new URL(location.hash, stored.href));
  else if (links.length > 0) siteStore.set(key, document.documentElement.lang);
}
