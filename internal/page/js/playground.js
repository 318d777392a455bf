// The modules of a lesson page that has the simulator. page.js and playground.js use them through the global lessonUI.

export * from "./lesson.js";
export { latestMoves, scriptedLink } from "./changes.js";
export { taskView } from "./exercise.js";
export { Finale } from "./finale.js";
export { MoveMenu } from "./menu.js";
export { isCanceled, Simulator } from "./simulator.js";
export { verdictSign } from "./verdict.js";
export { claimLink, lockOf } from "./own-links.js";
export { Workbench } from "./workbench.js";
