// Enter presses Continue wherever it has no other job. A button that skips an item is not primary, so Enter leaves it alone.

/** Reports whether Enter belongs to the focused element, or to a run that the user drives. */
function isTaken() {
  if (document.body.matches(".deferring-keys, .driven:not(.ending, .editing)")) return true;
  const focused = document.activeElement;
  if (focused instanceof HTMLTextAreaElement) return focused.value.trim() !== "";
  const controls = "a[href], button:not([aria-disabled=true]), summary, select, input:not([type=range]), #editor";
  return Boolean(document.querySelector("dialog[open]") ?? focused?.matches(controls));
}

/** Presses the button that continues the course, and reports whether the screen has one. */
export function pressContinue() {
  const button = [...document.querySelectorAll(".onward.primary, #start")].find(link => link.getClientRects().length > 0);
  if (!(button instanceof HTMLElement)) return false;
  button.click();
  return true;
}

addEventListener("keydown", event => {
  const { key, repeat, isComposing, shiftKey, ctrlKey, altKey, metaKey } = event;
  if (key !== "Enter" || repeat || isComposing || shiftKey || ctrlKey || altKey || metaKey || isTaken()) return;
  if (pressContinue()) event.preventDefault();
}, true);

for (const type of ["focusin", "focusout", "input", "keyup"]) {
  addEventListener(type, () => document.body.classList.toggle("enter-taken", isTaken() && !document.activeElement?.matches(".primary[href]")));
}
