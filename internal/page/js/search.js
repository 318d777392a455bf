// The search. It mirrors package internal/i18n/search, which explains the method and builds the index.

/**
 * search.Entry in Go. Only claims, glossary terms and answers have a title and a text.
 * @typedef {{kind: number, name: string, title: string, text: string}} Entry
 */

/**
 * search.Result in Go.
 * @typedef {Entry & {score: number, hasAll: boolean, isAside: boolean, covers: boolean}} Result
 */

/**
 * search.title in Go.
 * @typedef {{spelling: string, term?: string}[]} Title
 */

/**
 * search.Index in Go.
 * @typedef {{
 *   phrases: Record<string, string>,
 *   words: string[],
 *   rarity: Record<string, number>,
 *   unknown: number,
 *   documents: {weight: number, terms: string[]}[][],
 *   entries: Entry[],
 *   cues: string[][][],
 *   titles: Title[][],
 *   synonyms: Record<string, string[]>,
 * }} Index
 */

const suffixes = [["ss", "ss"], ["ies", "y"], ["ied", "y"], ["ing", ""], ["ed", ""], ["es", ""], ["s", ""], ["e", ""]];
const minStem = 3;
const maxPhrase = 6;
const minCoverage = 40;
const fullWeight = 2;
const minPercent = 60;
const maxRelated = 3;
const maxClosest = 3;
const lessonKind = 0;
const activityKind = 1;
const answerKind = 4;
const lastGroup = 4;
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

/** @type {(index: Index, query: string) => string} */
function splitIdentifiers(index, query) {
  return query.replace(/[A-Za-z]+/g, name => {
    const prefix = stem(name.toLowerCase());
    if (index.words.some(word => word.startsWith(prefix))) return name;
    const bare = name.replace(/^Err|Exception$|Error$/g, "");
    return bare !== name ? bare : name.replace(/([a-z])([A-Z])/g, "$1 $2");
  });
}

/** @type {(index: Index, prefix: string) => string} */
function complete(index, prefix) {
  if (index.words.some(word => stem(word) === stem(prefix))) return prefix;
  return index.words.find(word => word.startsWith(prefix)) ?? prefix;
}

/** @type {(index: Index, term: string) => number} */
function rarityInQuery(index, term) {
  const rarity = Object.hasOwn(index.rarity, term) ? index.rarity[term] : index.unknown;
  return han.test(term) ? Math.floor(rarity / 2) : rarity;
}

/** @type {(index: Index, weights: Map<string, number>, terms: string[]) => boolean} */
function covers(index, weights, terms) {
  let covered = 0;
  let total = 0;
  for (const term of terms) {
    const rarity = rarityInQuery(index, term);
    total += fullWeight * rarity;
    covered += Math.min(weights.get(term) ?? 0, fullWeight) * rarity;
  }
  return 100 * covered >= minCoverage * total;
}

/** @type {(index: Index, document: number, terms: string[]) => string[]} */
const answeredTerms = (index, document, terms) =>
  index.documents[document].filter(phrase => phrase.terms.every(term => terms.includes(term))).flatMap(phrase => phrase.terms);

/** @type {(index: Index, document: number, terms: string[]) => Result} */
function match(index, document, terms) {
  const result = scoreOf(index, document, terms);
  return result.covers ? result : { ...result, score: 0, hasAll: false };
}

/** @type {(index: Index, document: number, terms: string[]) => Result} */
function scoreOf(index, document, terms) {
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
  const cues = index.cues[document];
  const isAside = cues.length > 0 && !cues.some(cue => cue.every(term => terms.includes(term)));
  const entry = { ...index.entries[document], isAside, covers: covers(index, weights, terms) };
  for (const [term, weight] of weights) total += weight * index.rarity[term];
  const score = Math.floor((total * weights.size) / Math.max(1, terms.length));
  return { ...entry, score, hasAll: weights.size === terms.length };
}

/** @type {(index: Index, query: string) => string[]} */
function queryTerms(index, query) {
  const words = tokens(splitIdentifiers(index, query)).map((word, i, all) => (i === all.length - 1 ? complete(index, word) : word));
  return termsOf(index, words);
}

/**
 * Returns the best entries that have any part of a query that nothing matches.
 * @type {(index: Index, query: string) => Entry[]}
 */
export function closest(index, query) {
  const terms = queryTerms(index, query);
  return index.entries
    .map((_, i) => scoreOf(index, i, terms))
    .filter(r => r.score > 0)
    .sort((a, b) => Number(a.isAside) - Number(b.isAside) || b.score - a.score)
    .slice(0, maxClosest)
    .sort((a, b) => a.kind - b.kind);
}

/**
 * Returns the entries that match a query, and those whose title it begins, grouped by kind.
 * @type {(index: Index, query: string) => Entry[]}
 */
export const search = (index, query) => withTitled(index, query, matches(index, query));

/** @type {(index: Index, query: string) => Entry[]} */
function titled(index, query) {
  const typed = tokens(query).join(" ");
  return typed === "" ? [] : index.entries.filter((_, i) => index.titles[i].some(title => begins(index, typed, title)));
}

/** @type {(index: Index, typed: string, title: Title) => boolean} */
function begins(index, typed, title) {
  let rest = typed;
  for (const [i, { spelling, term }] of title.entries()) {
    if (spelling.startsWith(rest)) return true;
    if (i > 0 && term && index.synonyms[term].some(synonym => synonym.startsWith(rest))) return true;
    if (!rest.startsWith(`${spelling} `)) return false;
    rest = rest.slice(spelling.length + 1);
  }
  return false;
}

/** @type {(index: Index, query: string, titledEntries: Entry[]) => Entry[]} */
function meantPage(index, query, titledEntries) {
  const pages = titledEntries.filter(({ kind }) => kind === lessonKind || kind === activityKind);
  return pages.length !== 1 || termsOf(index, tokens(query)).length < 2 ? [] : pages;
}

/** @type {(a: Entry, b: Entry) => boolean} */
const isSame = (a, b) => a.kind === b.kind && a.name === b.name;

/** @type {(index: Index, query: string, results: Entry[]) => Entry[]} */
function withTitled(index, query, results) {
  const titledEntries = titled(index, query);
  const answers = results.filter(({ kind }) => kind === answerKind);
  const all = [...answers, ...meantPage(index, query, titledEntries), ...results, ...titledEntries];
  const distinct = all.filter((entry, i) => all.findIndex(other => isSame(entry, other)) === i);
  const kinds = distinct.map(({ kind }) => kind);
  return distinct.sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
}

/** @type {(index: Index, query: string) => Entry[]} */
function matches(index, query) {
  const terms = queryTerms(index, query);
  const answered = index.entries.map(({ kind }, i) => (kind === answerKind ? answeredTerms(index, i, terms) : []));
  const answers = index.entries.filter((_, i) => answered[i].length > 0);
  const scored = index.entries.flatMap(({ kind }, i) => (kind === answerKind ? [] : match(index, i, terms)));
  if (answers.length === 0) return rank(scored);
  const others = rank(scored.filter(r => r.hasAll));
  if (others.some(r => r.kind === lessonKind)) return [...answers, ...others];
  const rest = terms.filter(term => !answered.flat().includes(term));
  return [...answers, ...relatedLessons(index, rest), ...others];
}

/** @type {(index: Index, terms: string[]) => Result[]} */
function relatedLessons(index, terms) {
  const rarity = terms.reduce((sum, term) => sum + (Object.hasOwn(index.rarity, term) ? index.rarity[term] : 0), 0);
  if (2 * rarity < index.unknown) return [];
  return rank(index.entries.flatMap(({ kind }, i) => (kind === lessonKind ? match(index, i, terms) : []))).slice(0, maxRelated);
}

/** @type {(results: Result[]) => Result[]} */
function rank(results) {
  const best = Math.max(...results.map(r => r.score));
  const bestLesson = Math.max(...results.filter(r => r.kind === lessonKind).map(r => r.score));
  const bestMain = Math.max(...results.filter(r => r.kind === lessonKind && !r.isAside).map(r => r.score));
  /** @type {(result: Result) => boolean} */
  const isBestMain = r => r.kind === lessonKind && !r.isAside && r.score > 0 && r.score === bestMain;
  /** @type {(points: number, top: number) => boolean} */
  const isClose = (points, top) => points > 0 && 100 * points >= minPercent * top;
  /** @type {(entry: Entry) => number} */
  const group = ({ kind }) => (kind === lessonKind && !isClose(bestLesson, best) ? lastGroup : kind);
  return results
    .filter(r => isBestMain(r) || isClose(r.score, r.kind === lessonKind ? bestLesson : best))
    .sort((a, b) => group(a) - group(b) || Number(a.isAside) - Number(b.isAside) || b.score - a.score);
}
