// The shell's command line. It is a text area, because an input element would drop the line breaks of pasted text.

import { actionOf } from "./keys.js";

const maxHistory = 500;

/** The prompts of zkCli and of Lockstep; promptPattern in tui/internal/shell. */
const promptPattern = /^\s*(c\d+:\s*)?(?:(\[zk:.*?\([A-Z_]+\)\s*\d*\]|\[zk\w*:[^\]]*\])|(?:c\d+)?>)\s*/;

/**
 * Splits pasted text into lines. If any has a prompt, it empties the other lines, which are output.
 * @param {string} text
 */
function pastedLines(text) {
  const lines = text.split("\n");
  if (!lines.some(line => promptPattern.test(line))) return lines;
  return lines.map(line => (promptPattern.test(line) ? line : ""));
}

export class Prompt {
  /** @type {string[]} submitted lines, oldest first */
  history = [];

  /** The number of lines that the user has gone back in the history. */
  #recalled = 0;

  /** The line that was being typed before the history was opened. */
  #draft = "";

  #field;
  #handlers;

  /**
   * @param {HTMLTextAreaElement} field
   * @param {object} handlers
   * @param {(line: string) => void} handlers.submit
   * @param {(line: string) => Promise<string>} handlers.complete returns the line with its last word completed
   * @param {() => void} handlers.cancel
   * @param {() => void} handlers.change called when the text has changed
   */
  constructor(field, handlers) {
    this.#field = field;
    this.#handlers = handlers;
    field.addEventListener("keydown", event => {
      const action = this.#actionFor(event);
      if (!action) return;
      event.preventDefault();
      action();
    });
    field.addEventListener("input", () => {
      const lines = pastedLines(this.text);
      const unfinished = lines.pop() ?? "";
      if (lines.length > 0) field.value = unfinished.replace(promptPattern, "$1");
      for (const line of lines) this.#send(line);
      handlers.change();
    });
  }

  get text() {
    return this.#field.value;
  }

  set text(text) {
    this.#field.value = text;
    this.#handlers.change();
  }

  /** @param {KeyboardEvent} event */
  #actionFor({ key, keyCode, isComposing, shiftKey, ctrlKey, altKey, metaKey }) {
    if (isComposing || keyCode === 229) return undefined; // the key belongs to an input method; Safari sets only keyCode
    const action = actionOf("page-shell", key);
    if (action === "proceed") return () => this.submit();
    if (shiftKey || ctrlKey || altKey || metaKey) return undefined;
    return {
      complete: this.text ? () => this.complete() : undefined, // in an empty prompt, Tab moves the focus
      up: () => this.recall(1),
      down: () => this.recall(-1),
      back: () => {
        this.text = "";
        this.#handlers.cancel();
      },
    }[action];
  }

  submit() {
    this.#send(this.text);
    this.text = "";
  }

  /** @param {string} text a line, which may start with a prompt */
  #send(text) {
    const line = text.replace(promptPattern, "$1");
    const zkPrompt = promptPattern.exec(text)?.[2] ?? ""; // the session reads its number
    this.#recalled = 0;
    if (!line.trim()) return;
    if (line !== this.history.at(-1)) this.history = [...this.history, line].slice(-maxHistory);
    this.#handlers.submit(zkPrompt + line);
  }

  /** @param {number} delta positive for older lines */
  recall(delta) {
    if (this.#recalled === 0) this.#draft = this.text;
    this.#recalled = Math.max(0, Math.min(this.#recalled + delta, this.history.length));
    this.text = this.history[this.history.length - this.#recalled] ?? this.#draft;
  }

  /** Completes the word before the cursor, unless the user types on in the meantime. */
  async complete() {
    const { value, selectionStart } = this.#field;
    const completed = await this.#handlers.complete(value.slice(0, selectionStart));
    if (this.text !== value) return;
    this.text = completed + value.slice(selectionStart);
    this.#field.setSelectionRange(completed.length, completed.length);
  }
}
