// What the header says about a run that the user has changed.

/** The header has room for this many moves. */
const shownMoves = 2;

/**
 * Reports whether a field of a link is a move of the user's, and not one that adapts the script to an edited lock.
 * @param {string} field
 */
const isUserMove = field => /^move=\d+\+(?!complete$|adapt$)/.test(field);

/**
 * Returns the names of the latest moves, after an ellipsis if there are more. A run with another lock is played out by a move that
 * the user has not made, and that its link lacks.
 * @param {{link: string, changes?: string[]}} run
 */
export function latestMoves({ link, changes = [] }) {
  if (!link.split(",").some(isUserMove)) return [];
  return changes.length > shownMoves ? ["…", ...changes.slice(-shownMoves)] : changes;
}

/**
 * Returns the link of a run without the user's moves, at the step of the first.
 * @param {{link: string, branch: number}} run
 */
export function scriptedLink({ link, branch }) {
  const fields = link.split(",").filter(field => !isUserMove(field));
  return [...fields, `step=${branch}`].join(",");
}
