// The keys of a prediction with choices. A digit only selects one, because an answer cannot be undone.

import { moveFocus } from "./keys.js";

/**
 * Returns the choice that a digit stands for. If the choices are themselves numbers, that is the next one that starts with it.
 * @param {HTMLElement[]} choices
 * @param {string} digit
 */
function choiceFor(choices, digit) {
  if (choices[0].querySelector("kbd")) return choices[Number(digit) - 1];
  const matches = choices.filter(choice => choice.textContent?.startsWith(digit));
  return matches[(matches.findIndex(choice => choice === document.activeElement) + 1) % matches.length];
}

/**
 * Handles a key while a question is open, and reports whether the question has used it.
 * @param {HTMLElement[]} choices the question's buttons
 * @param {string} action
 * @param {string} key
 */
export function pressInQuiz(choices, action, key) {
  if (choices.length === 0) return false;
  if (action === "up" || action === "down") return moveFocus(choices, action === "up" ? -1 : 1);
  if (/^\d$/.test(key)) {
    choiceFor(choices, key)?.focus();
    return true;
  }
  const selected = choices.find(choice => choice === document.activeElement);
  if (action !== "next" || !selected) return false;
  selected.click();
  return true;
}
