// Decides which lock an editor is about, and whether it opens with the learner's work or with the code of a link.

import { firstWork } from "./answers.js";
import { checksum } from "./checksum.js";
import { lastPassed } from "./kept.js";
import { isOwnLink, isRunOf } from "./own-links.js";
import { Work, workOn } from "./work.js";
import { renameWork, upgradeStorage } from "./work-upgrade.js";

/** @import { Guide } from "./exercise.js" */
/** @import { Lock } from "./work.js" */
/** @import { Player } from "./workbench.js" */

/**
 * The code that a link offers. It is a part of simulator.editorResponse in Go.
 * @typedef {{name: string, former: string[], original: string, continues?: string, earlier?: string, edited?: string}} Source
 */

/**
 * simulator.editorResponse in Go.
 * @typedef {Source & Guide & {base: string, note?: string, opensAt?: string[]}} Response
 */

/**
 * A response with the lock that the editor is about, and the link whose lesson grades it.
 * @typedef {Response & {lock: Lock, gradedLink: string}} EditorSource
 */

/**
 * Returns the lock of a source, whose work is then stored under its current name.
 * @param {Source} source
 * @returns {Lock}
 */
function openLock({ name, former, original, earlier }) {
  upgradeStorage();
  renameWork(former, name);
  const start = earlier ?? original;
  return { name, start, starters: [original, start].map(checksum) };
}

/**
 * Returns the texts from which an exercise that continues another can start: the work there, and else its passing answer.
 * @param {string | undefined} lesson
 */
function startingTexts(lesson) {
  const work = lesson && firstWork([{ lesson }]);
  return work ? [work.text, lastPassed(work.name)?.text].filter(text => text !== undefined) : [];
}

/**
 * Asks for the code to edit.
 * @param {Player} player
 * @param {AbortSignal} signal
 * @returns {Promise<EditorSource>}
 */
export async function fetchSource(player, signal) {
  /** @type {(link: string, text?: string) => Promise<Response>} */
  const ask = (link, text) => player.simulator.ask({ ask: "editor", link, text }, { signal });
  const addressed = player.link();
  let source = await ask(addressed);
  if (player.finale) {
    // The editor changes the work of an exercise, which grades it. Reset shows the lock that the finale plays without that work.
    const { link, text, earlier } = player.finale.edited;
    const exercise = await ask(link);
    const lock = openLock(exercise);
    lock.start = earlier ?? (await ask(player.finale.link)).original; // the address may have another lock
    if (lock.start !== text) lock.starters.push(checksum(lock.start));
    const { base, original, edited } = source;
    return { ...exercise, base, original, edited, earlier, note: undefined, lock, gradedLink: link };
  }
  for (const text of startingTexts(source.continues)) {
    source = await ask(addressed, text);
    if (source.earlier) break;
  }
  return { ...source, lock: openLock(source), gradedLink: source.base };
}

/**
 * Reports whether the editor opens with the work even if the address has code. In an exercise, that is usually an earlier Run's.
 * @param {Player} player
 */
const opensWork = player => player.isEdited() || (player.isExercise() && isOwnLink(player.link()));

/**
 * @param {Player} player
 * @param {EditorSource} source
 */
export function openWork(player, { lock, edited }) {
  const isRunOfWork = isRunOf(player.link(), workOn(lock) ?? lock.start); // the simulator may have translated its comments
  return new Work(lock, opensWork(player) || isRunOfWork ? undefined : edited);
}

/**
 * Returns the text that the editor will show, as far as that is known without the simulator.
 * @param {Player} player
 */
export function expectedText(player) {
  const { source, hasCode } = player.starter() ?? {};
  if (!source || (hasCode && !opensWork(player))) return undefined;
  return new Work(openLock({ ...source, earlier: startingTexts(source.continues)[0] })).shown;
}
