// Opens the site's root address in the language that the learner has chosen, or else in that of the browser.

import { siteStore } from "./local.js";

const key = "lockstep.language";

/** Where storage is forbidden or full, the choice is kept in the window's name, which lasts as long as the tab. */
const namePrefix = `${key}=`;

const middleButton = 1;

/** Reports whether the address is the site's root or its index, which name no language. */
const isRoot = () => /\/(index(\.html)?)?$/.test(location.pathname);

/** Reports whether Back, Forward or a reload has opened the page. Each must show the page that the learner left. */
function isRevisit() {
  return performance.getEntriesByType("navigation").some(entry => entry instanceof PerformanceNavigationTiming && entry.type !== "navigate");
}

/**
 * Reports whether a link on a page at or below an address has opened this one. Some servers drop the ".html" of an address.
 * @param {string} address
 */
function isLinkedFrom(address) {
  const { origin, pathname } = new URL(address, location.href);
  return document.referrer.startsWith(origin + pathname.replace(/\.html$/, ""));
}

const isChoiceInName = () => window.name.startsWith(namePrefix);

const storedChoice = () => (isChoiceInName() ? window.name.slice(namePrefix.length) : siteStore.get(key));

/** @param {string} language */
function storeChoice(language) {
  const isStored = siteStore.set(key, language);
  if (!isStored) window.name = namePrefix + language;
  else if (isChoiceInName()) window.name = "";
}

/**
 * Returns a tag's language and script, so that zh-CN matches zh but zh-TW does not, as in the terminal.
 * @param {string} tag
 */
function writtenForm(tag) {
  try {
    const { language, script } = new Intl.Locale(tag).maximize();
    return `${language}-${script}`;
  } catch { // a browser can pass on a malformed locale of the system
    return tag;
  }
}

/**
 * Returns the language in which the root should open, or undefined if it should stay as it is.
 * @param {string[]} offered the site's languages
 */
function preferredLanguage(offered) {
  const chosen = offered.find(language => language === storedChoice());
  if (chosen) return chosen;
  if (isLinkedFrom(".")) return undefined; // the course goes on in the language in which the learner is reading it
  return navigator.languages.flatMap(tag => offered.filter(language => writtenForm(language) === writtenForm(tag)))[0];
}

/**
 * Stores a link's language when the learner follows it. That must precede the visit, or the root would undo the choice.
 * @param {HTMLAnchorElement} link
 */
function storeWhenFollowed(link) {
  const choose = () => storeChoice(link.hreflang);
  link.addEventListener("click", choose);
  link.addEventListener("auxclick", ({ button }) => button === middleButton && choose());
  // The context menu can open the link too. The root learns of that from the referrer, which a file does not have.
  if (location.protocol === "file:") link.addEventListener("contextmenu", choose);
}

/** Prepares the links to the page's translations. The root follows the one in the preferred language. */
export function keepLanguage() {
  const links = [...document.querySelectorAll("a")].filter(link => link.hreflang);
  for (const link of links) {
    link.search = location.search;
    storeWhenFollowed(link);
  }
  if (!isRoot() || isRevisit()) return;

  const own = document.documentElement.lang;
  const isChosenNow = links.some(link => isLinkedFrom(link.href)); // a translation leads here only by its language link
  if (isChosenNow) {
    storeChoice(own);
    return;
  }
  const preferred = preferredLanguage([own, ...links.map(link => link.hreflang)]);
  const translation = links.find(link => link.hreflang === preferred);
  if (translation) location.replace(new URL(location.hash, translation.href));
}
