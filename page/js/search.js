// The lesson search. It mirrors package scenarios/internal/search, which explains the method and builds the index.

/**
 * search.Index in Go.
 * @typedef {{
 *   phrases: Record<string, string>,
 *   words: string[],
 *   rarity: Record<string, number>,
 *   documents: {weight: number, terms: string[]}[][],
 * }} Index
 */

const suffixes = [["ss", "ss"], ["ies", "y"], ["ied", "y"], ["ing", ""], ["ed", ""], ["es", ""], ["s", ""], ["e", ""]];
const minStem = 3;
const maxPhrase = 6;
const minCoverage = 3;
const minPercent = 60;
const han = /\p{Script=Han}/u;

/** @type {(text: string) => string[]} */
const tokens = text => text.toLowerCase().replace(/\p{Script=Han}/gu, " $& ").match(/[\p{L}\p{N}]+/gu) ?? [];

/** @param {string} word */
function stem(word) {
  for (const [suffix, replacement] of suffixes) {
    const base = word.slice(0, -suffix.length);
    if (word.endsWith(suffix) && [...base].length >= minStem) return base + replacement;
  }
  return word;
}

/** @type {(index: Index, stems: string[]) => [term: string, length: number]} */
function longestPhrase(index, stems) {
  for (let n = Math.min(maxPhrase, stems.length); n > 0; n--) {
    const phrase = stems.slice(0, n).join(" ");
    if (Object.hasOwn(index.phrases, phrase)) return [index.phrases[phrase], n];
  }
  return ["", 0];
}

/** @type {(index: Index, words: string[]) => string[]} */
function termsOf(index, words) {
  const stems = words.map(stem);
  const terms = new Set();
  let previous = "";
  while (stems.length > 0) {
    const [term, n] = longestPhrase(index, stems);
    const unknownHan = n === 0 && han.test(stems[0]);
    if (n > 0) terms.add(term);
    else if (!unknownHan) terms.add(stems[0]);
    else if (previous) terms.add(previous + stems[0]);
    previous = unknownHan ? stems[0] : "";
    stems.splice(0, Math.max(n, 1));
  }
  terms.delete("");
  return [...terms];
}

/** @type {(index: Index, prefix: string) => string} */
function complete(index, prefix) {
  if (index.words.some(word => stem(word) === stem(prefix))) return prefix;
  return index.words.find(word => word.startsWith(prefix)) ?? prefix;
}

/** @type {(index: Index, document: number, terms: string[]) => number} */
function score(index, document, terms) {
  /** @type {Map<string, number>} */
  const weights = new Map();
  let total = 0;
  for (const passage of index.documents[document]) {
    const shared = terms.filter(term => passage.terms.includes(term));
    let rarity = 0;
    for (const term of shared) {
      rarity += index.rarity[term];
      weights.set(term, Math.max(weights.get(term) ?? 0, passage.weight));
    }
    const size = Math.max(1, shared.length + passage.terms.length);
    total = Math.max(total, Math.floor((2 * passage.weight * rarity * shared.length) / size));
  }
  if (minCoverage * weights.size < terms.length) return 0;
  for (const [term, weight] of weights) total += weight * index.rarity[term];
  return Math.floor((total * weights.size) / Math.max(1, terms.length));
}

/**
 * Returns the numbers of the documents that match a query, best first.
 * @type {(index: Index, query: string) => number[]}
 */
export function search(index, query) {
  const words = tokens(query).map((word, i, all) => (i === all.length - 1 ? complete(index, word) : word));
  const terms = termsOf(index, words);
  const scores = index.documents.map((_, i) => score(index, i, terms));
  const best = Math.max(...scores);
  return [...scores.keys()].filter(i => scores[i] > 0 && 100 * scores[i] >= minPercent * best).sort((a, b) => scores[b] - scores[a]);
}
