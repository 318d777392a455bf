// The modules of a lesson page. page.js and playground.js use them through the global lessonUI.

export { latestMoves, scriptedLink } from "./changes.js";
export { comparisonSummary, comparisonTabs, isOverviewStep, nextRun, overviewStep } from "./comparison.js";
export { confirmView } from "./confirm.js";
export { courseItem } from "./course.js";
export { addressedLink, editionNote, missingRunText, originalLink, placeFragment } from "./edition.js";
export { taskView } from "./exercise.js";
export { Finale } from "./finale.js";
export { actionOf, keyHelp, leavePage } from "./keys.js";
export { limitsView } from "./limits.js";
export { MoveMenu } from "./menu.js";
export { OverviewPlayer } from "./overview.js";
export { Playback } from "./playback.js";
export { chosenPath, isCompleted, loadPredictions, markSeen, savePrediction } from "./progress.js";
export { pressInQuiz } from "./quiz.js";
export { isCanceled, Simulator } from "./simulator.js";
export { Stage } from "./stage.js";
export { highlightRecipe } from "./syntax.js";
export { Timeline } from "./timeline.js";
export { stillView } from "./topology.js";
export { verdictSign } from "./verdict.js";
export { partsView } from "./parts.js";
export { Workbench } from "./workbench.js";
