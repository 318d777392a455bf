// What the header says about a run that the user drives.

import { originalLink } from "./edition.js";

/** The header has room for this many moves. */
const shownMoves = 2;

/**
 * Returns the names of the latest moves, after an ellipsis if there are more.
 * @param {string[]} moves
 */
export const latestMoves = moves => (moves.length > shownMoves ? ["…", ...moves.slice(-shownMoves)] : moves);

/**
 * Returns the link of the run whose script a driven run has replaced. That is the page's own run in the same edition,
 * unless the page shows another scenario or is itself about a driven run.
 * @param {string} link of the driven run
 * @param {{link: string, moves?: string[]}} own
 */
export function scriptedLink(link, own) {
  const fields = link.split(",");
  const isOwnScenario = fields[0] === own.link.split(",")[0];
  return isOwnScenario && !own.moves ? originalLink(link, own.link) : fields.filter(field => !/^move=\d+\+do\+/.test(field)).join(",");
}
