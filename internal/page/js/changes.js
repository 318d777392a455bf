// What the header says about a run that the user drives.

/** The header has room for this many moves. */
const shownMoves = 2;

/**
 * Returns the names of the latest moves, after an ellipsis if there are more.
 * @param {string[]} moves
 */
export const latestMoves = moves => (moves.length > shownMoves ? ["…", ...moves.slice(-shownMoves)] : moves);

/**
 * Returns the link of the run whose script a driven run has replaced, at the step of the first move.
 * @param {{link: string, branch: number}} run
 */
export function scriptedLink({ link, branch }) {
  const fields = link.split(",").filter(field => !/^move=\d+\+do\+/.test(field));
  return [...fields, `step=${branch}`].join(",");
}
