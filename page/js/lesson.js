// The modules of a lesson page. page.js and playground.js use them through the global lessonUI.

export { latestMoves, scriptedLink } from "./changes.js";
export { comparisonSummary, comparisonTabs, isOverviewStep, nextRun, overviewStep } from "./comparison.js";
export { confirmView } from "./confirm.js";
export { courseItem } from "./course.js";
export { commitDraft, draftVersions, earlierAnswer, expectedDraft, loadAnswer, loadDraft, saveAnswer, saveDraft } from "./drafts.js";
export { addressedLink, editionNote, missingRunText, originalLink, placeFragment } from "./edition.js";
export { codePreview, guideView, solutionView, taskView } from "./exercise.js";
export { playOut } from "./finish.js";
export { actionOf, keyHelp, leavePage, legendOf } from "./keys.js";
export { limitsView } from "./limits.js";
export { MoveMenu } from "./menu.js";
export { OverviewPlayer } from "./overview.js";
export { Playback } from "./playback.js";
export { chosenPath, markSeen } from "./progress.js";
export { pressInQuiz } from "./quiz.js";
export { Simulator } from "./simulator.js";
export { Stage } from "./stage.js";
export { highlightRecipe } from "./syntax.js";
export { Timeline } from "./timeline.js";
export { stillView } from "./topology.js";
export { VerdictBoard, verdictSign } from "./verdict.js";
export { finaleGradeView, partsView } from "./parts.js";
