// The shell page: a prompt and its output beside the topology, under the goal of the task if there is one.
// The page stores the lines that the user has typed, and restores a session by running them again.

import { courseItem } from "./course.js";
import { byId, formatter, html } from "./dom.js";
import { LivePicture } from "./picture.js";
import { markCompleted } from "./progress.js";
import { Prompt } from "./prompt.js";
import { SessionVersions } from "./shell-versions.js";
import { isCanceled, Simulator } from "./simulator.js";
import { latestState, loadState, saveState } from "./storage.js";
import { highlightCommand, markCommands } from "./syntax.js";
import { bringIntoView } from "./window.js";

/**
 * facts.Line and simulator.shellResponse in Go.
 * @typedef {(string | [text: string, role: string])[]} Entry
 * @typedef {{
 *   entries?: Entry[], picture: import("./picture.js").Picture,
 *   commands: number, score?: string, summary?: string, solved?: boolean,
 *   link?: string, file?: {name: string, content: string},
 * }} Response
 */

/**
 * page.shellData in Go.
 * @type {{id: string, key: string, task: string, link: string, introduction: string, messages: Record<string, string>}}
 */
const page = JSON.parse(byId("data").textContent ?? "");
const message = formatter(page.messages);

/** The number of entries in the output beyond which the oldest are dropped. */
const maxEntries = 2000;

/** The link of the session that the user's lines continue, or "". */
const link = location.hash.slice(1) || page.link;
const storageKey = `lockstep.shell.${page.id}.${link}`;

/** @typedef {{executed?: string[], waiting?: string[], history?: string[], draft?: string}} Session */

/** @type {Session} */
const stored = loadState(storageKey) ?? {};

/** The lines that restore the session. */
let executed = stored.executed ?? [];

/** The submitted lines that have no response yet. */
const waiting = stored.waiting ?? [];

/** @type {Response | undefined} the latest response, or undefined if the session must be opened */
let current;

const output = byId("output");
const field = /** @type {HTMLTextAreaElement} */ (byId("prompt"));
const nextTask = /** @type {HTMLAnchorElement} */ (byId("next"));
const picture = new LivePicture(byId("picture"));
const simulator = new Simulator(message);

const versions = new SessionVersions({ name: storageKey, own: JSON.stringify(stored), latest: latestState(storageKey), adopt }, message);
document.querySelector(".course, #brief")?.before(versions.element);

field.value = (stored.draft ?? "") + field.value; // the user may have typed before this script was loaded
const prompt = new Prompt(field, { submit, complete, cancel: () => waiting.splice(1), change: store });
prompt.history = stored.history ?? [];

/** Whether the page is about to reload with another session, which this one must not overwrite. */
let replaced = false;

const sessionJSON = () => JSON.stringify({ executed, waiting, history: prompt.history, draft: prompt.text });

/** @param {string} text a stored session */
function adopt(text) {
  saveState(storageKey, text);
  replaced = text !== sessionJSON();
  if (replaced) location.reload();
  else field.focus();
}

function store() {
  if (replaced) return;
  const text = sessionJSON();
  versions.edit(text);
  saveState(storageKey, text);
  byId("waiting").textContent = waiting.map(line => `> ${line}`).join("\n");
}

/** @param {Entry} entry */
function entryElement(entry) {
  const paragraphs = entry.map(part => {
    const [text, role = ""] = [part].flat();
    return html("p", { class: role }, ...(role === "title" && text.startsWith("> ") ? highlightCommand(text) : markCommands(text)));
  });
  return html("div", {}, ...paragraphs);
}

/** @param {...HTMLElement} elements */
function print(...elements) {
  output.append(...elements);
  while (output.childElementCount > maxEntries) output.children[1].remove(); // the introduction stays
  scrollToEnd();
  showAnswer();
}

function scrollToEnd() {
  output.scrollTop = output.scrollHeight;
}

/** Shows the newest answer and the prompt on a phone. Until there is an answer, the page stays at its top, where the task is. */
function showAnswer() {
  const answer = output.querySelector(":scope > :not(.earlier, :first-child)");
  if (answer) bringIntoView(answer, byId("controls"));
}

/**
 * Marks output as no longer the newest answer. On a phone, it then moves below the prompt.
 * @param {Iterable<Element>} entries
 */
function markEarlier(entries) {
  for (const entry of entries) entry.classList.add("earlier");
}

/** @param {unknown} error */
const describe = error => (error instanceof Error ? error.message : String(error));

/** @param {Response} response */
async function show(response) {
  byId("progress").hidden = !response.summary;
  byId("summary").replaceChildren(...markCommands(response.summary ?? ""));
  byId("summary").classList.toggle("solved", Boolean(response.solved));
  document.body.classList.toggle("unsolved", Boolean(response.summary) && !response.solved);
  byId("score").textContent = response.score ?? "";
  nextTask.hidden = !response.solved;
  const znodes = () => [...byId("picture").querySelectorAll('[data-key^="entry "]')];
  const unchanged = new Set(znodes());
  await picture.show(response.picture, 0, true);
  const changed = znodes().findLast(znode => !unchanged.has(znode));
  const pane = byId("picture");
  if (changed && pane.scrollHeight > pane.clientHeight) {
    pane.scrollTop = 0; // keep the headline in view if both fit
    changed.scrollIntoView({ block: "nearest" });
  }
  showAnswer(); // the picture's height may have changed
}

let jobs = Promise.resolve();
let unfinishedJobs = 0;

/** The number of jobs that have failed or been canceled. */
let failures = 0;

/**
 * Runs a job after the earlier ones, on an open session. If it fails, the next new job opens the session again. Those that are
 * already queued are dropped, because opening the session would erase the failure's message.
 * @param {() => Promise<void>} [job]
 */
function enqueue(job) {
  const failuresBefore = failures;
  unfinishedJobs++;
  document.body.classList.add("busy");
  jobs = jobs.then(async () => {
    try {
      if (failures > failuresBefore) return;
      if (!current) await open();
      await job?.();
    } catch (error) {
      failures++;
      current = undefined;
      /** @type {Entry} */
      const dropped = waiting.splice(0).map(line => [`> ${line}`, "faint"]);
      store();
      markEarlier(output.children);
      print(entryElement([...dropped, [describe(error), "bad"]]));
    } finally {
      document.body.classList.toggle("busy", --unfinishedJobs > 0);
    }
  });
  return jobs;
}

/** Opens the session and repeats the lines that have been executed. If the link is invalid, it starts without it. */
async function open() {
  /** @type {Entry[]} */
  const entries = [];
  const options = { isBackground: () => waiting.length === 0 }; // the page is usable meanwhile
  /** @type {Response} */
  let response = await simulator.ask({ ask: "shell.open", text: page.task }, options);
  try {
    if (link) response = await simulator.ask({ ask: "shell.open", text: page.task, link });
  } catch (error) {
    if (isCanceled(error)) throw error; // the lines that follow belong to the link's session
    entries.push([[message("link.failed", { why: describe(error) }), "bad"]]);
  }
  entries.push(...(response.entries ?? []));
  for (const text of executed) {
    response = await simulator.ask({ ask: "shell.run", text });
    entries.push(...(response.entries ?? []));
  }
  current = response;
  show(response);
  output.replaceChildren();
  const restored = [[page.introduction], ...entries.slice(-maxEntries)].map(entryElement);
  markEarlier(restored.slice(0, -1));
  print(...restored);
}

/** @param {string} line */
function submit(line) {
  const next = courseItem?.button ?? nextTask;
  if (line.trim() === "next" && next.getAttribute("href")) {
    jobs.then(() => next.click()); // the earlier lines may solve the task
    return;
  }
  courseItem?.makeRoom();
  waiting.push(line);
  store();
  enqueue(executeNext);
}

async function executeNext() {
  const [text] = waiting;
  if (text === undefined) return; // canceled
  const before = current;
  /** @type {Response} */
  const response = await simulator.ask({ ask: "shell.run", text });
  waiting.shift();
  if (!response.link && !response.file) executed.push(text);
  // The first command after a reset discards the old session for good, so its lines need not be repeated any more.
  const startsOver = before?.commands === 0 && response.commands === 1 && !/\bundo\b/.test(text);
  if (startsOver && executed.includes("reset")) executed = ["reset", text];
  store();
  if (page.key && (page.task ? response.solved && !before?.solved : response.commands > 0)) markCompleted(page.key);
  current = response;
  show(response);
  markEarlier(output.children);
  print(...(response.entries ?? []).map(entryElement));
  if (response.file) download(response.file);
  if (response.link) share(response.link);
}

/** @param {string} text */
async function complete(text) {
  let completed = text;
  await enqueue(async () => {
    const { line, candidates } = await simulator.ask({ ask: "shell.complete", text });
    completed = line;
    if (candidates) print(entryElement([[candidates.join("  "), "faint"]]));
  });
  return completed;
}

/** @param {{name: string, content: string}} file the content is in base64 */
function download({ name, content }) {
  const href = URL.createObjectURL(new Blob([Uint8Array.from(atob(content), c => c.charCodeAt(0))], { type: "application/octet-stream" }));
  html("a", { href, download: name }).click();
}

/** @param {string} fragment */
function share(fragment) {
  const { href } = new URL(`${location.pathname}#${fragment}`, location.href);
  print(html("p", { class: "note" }, `# ${message("link.note")}\n`, html("a", { href }, href)));
  navigator.clipboard?.writeText(href).then(
    () => print(html("p", { class: "note" }, `# ${message("link.copied")}`)),
    () => {}, // the link is on the screen
  );
}

for (const button of byId("controls").querySelectorAll("button")) {
  if (button.matches(".task")) button.hidden = !page.task;
  button.addEventListener("mousedown", event => event.preventDefault()); // keep the focus in the prompt
  const { command } = button.dataset;
  if (command) button.addEventListener("click", () => submit(command));
}
byId("line").addEventListener("submit", event => {
  event.preventDefault();
  prompt.submit();
});
byId("complete").addEventListener("click", () => prompt.complete());
byId("previous").addEventListener("click", () => prompt.recall(1));
output.addEventListener("click", () => {
  if (getSelection()?.isCollapsed) field.focus();
});
for (const a of document.querySelectorAll("a")) {
  if (a.hreflang) a.hash = location.hash;
}
new ResizeObserver(scrollToEnd).observe(output); // for example, when a phone's keyboard opens
addEventListener("hashchange", () => location.reload());

/** @type {Response} the start of the session, computed when the page was written; it has no picture if that failed */
const first = JSON.parse(byId("first").textContent ?? "");
if (first.picture) show(first);
print(entryElement([page.introduction]));
enqueue();
waiting.forEach(() => enqueue(executeNext));
if (field.value) field.dispatchEvent(new Event("input")); // submits the lines that are already complete
if (self === top) field.focus({ preventScroll: true }); // unlike autofocus, it leaves the task in view in a short window
