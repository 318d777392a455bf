// The modules of a lesson page. page.js uses them through the global lessonUI.

export { comparisonSummary, comparisonTabs, isOverviewStep, nextRun, overviewStep } from "./comparison.js";
export { confirmView } from "./confirm.js";
export { courseItem } from "./course.js";
export { guardNewScreen } from "./double-tap.js";
export { addressedLink, editionNote, missingRunText, originalLink, placeFragment } from "./edition.js";
export { actionOf, keyHelp, leavePage } from "./keys.js";
export { limitsView } from "./limits.js";
export { OverviewPlayer } from "./overview.js";
export { Playback } from "./playback.js";
export { chosenPath, forgetPredictions, isCompleted, loadPredictions, markSeen, savePrediction } from "./progress.js";
export { pressInQuiz } from "./quiz.js";
export { Stage } from "./stage.js";
export { onSwipe } from "./swipe.js";
export { highlightRecipe } from "./syntax.js";
export { Timeline } from "./timeline.js";
export { stillView } from "./topology.js";
export { partsView } from "./parts.js";
export { holdControls } from "./window.js";
