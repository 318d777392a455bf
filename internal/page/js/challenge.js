// A challenge page. The URL's fragment lists the moves, so the address is a link and the browser's Back button undoes.

import { Board, listingRows, reveal } from "./board.js";
import { confirmView } from "./confirm.js";
import { courseItem } from "./course.js";
import { byId, formatter, html } from "./dom.js";
import { actionOf, keysOf, leavePage, moveFocus, showKeyHelp } from "./keys.js";
import { LivePicture } from "./picture.js";
import { markCompleted } from "./progress.js";
import { Simulator } from "./simulator.js";
import { bringIntoView } from "./window.js";

/**
 * simulator.challengeResponse in Go.
 * @typedef {object} Position
 * @property {string[]} moves
 * @property {string} score
 * @property {{id: string, number: number, client: string, text: string, fault: boolean}[] | null} choices
 * @property {"winnable" | "won" | "dead-end" | "undecided"} outlook
 * @property {string[] | null} verdict
 * @property {string} best
 * @property {string} nudge
 * @property {string} hint
 * @property {string} lesson
 * @property {{listing: import("./board.js").Line[], log: string[] | null}} board
 * @property {import("./board.js").Run} [win]
 * @property {import("./picture.js").Picture} picture
 * @property {import("./confirm.js").Offer} [confirm]
 */

/**
 * page.challengeData in Go.
 * @type {{name: string, key: string, messages: Record<string, string>}}
 */
const page = JSON.parse(byId("data").textContent ?? "");
const message = formatter(page.messages);
const simulator = new Simulator(message);
const picture = new LivePicture(byId("picture"));
const status = byId("status");
const winBoard = new Board(message);
winBoard.element.hidden = true;
winBoard.showListing();
const related = byId("related");
const replay = byId("replay");
winBoard.aside.append(related);
replay.addEventListener("click", watch);
winBoard.onSelect = () => replay.replaceChildren(message(winBoard.isOnOpening ? "replay" : "replay.next"));
byId("game").after(winBoard.element);
if (courseItem?.guided) /** @type {HTMLAnchorElement} */ (byId("lesson")).search = "?answered"; // by the win

/** @type {Position | undefined} */
let position;

/** The client that moved last. It keeps the focus, so that Enter runs it step by step. */
let mover = "";

/** The fragment of the position on the screen. The page is busy while the address has another one. */
let shownHash = "";

/** @type {(() => void)[]} input that waits for the position to which it applies */
const waiting = [];

/** Whether the simulator has yet to answer. That can take long, so the page says when it keeps input for later. */
let loading = true;

/** @param {() => void} action */
function whenShown(action) {
  waiting.push(action);
  if (loading) byId("loading").textContent = message("loading.waiting");
  runWaiting();
}

function runWaiting() {
  while (!loading && location.hash === shownHash && waiting.length > 0) waiting.shift()?.();
  document.body.classList.toggle("busy", location.hash !== shownHash);
}

/** @param {string[]} moves */
function go(moves) {
  courseItem?.makeRoom();
  location.hash = moves.join(",");
}

/**
 * Makes a move, if the position on the screen allows it.
 * @param {string | undefined} id
 */
function choose(id) {
  const choice = position?.choices?.find(other => other.id === id);
  if (!position || !choice) return;
  mover = choice.client;
  go([...position.moves, choice.id]);
}

/** Cancels the request for a position that the user has left. */
let request = new AbortController();

async function load() {
  const { hash } = location;
  request.abort();
  request = new AbortController();
  const { signal } = request;
  const isBackground = () => !hash && loading && waiting.length === 0; // the page already shows the start
  for (const a of document.querySelectorAll("a")) {
    if (a.hreflang) a.hash = hash;
  }
  courseItem?.remember(hash);
  runWaiting();
  try {
    const next = await simulator.ask({ ask: "challenge", link: page.name + hash }, { signal, isBackground });
    if (hash !== location.hash) return;
    if (hash !== shownHash || !position) show(next);
  } catch (error) {
    if (signal.aborted || hash !== location.hash) return;
    const why = error instanceof Error ? error.message : String(error);
    if (first.picture) show(first); // the buttons must belong to a position that can be played
    else showWin(undefined);
    status.replaceChildren(html("p", { class: "bad" }, message("link.failed", { why })));
    waiting.length = 0;
  }
  shownHash = hash;
  setLoading(false);
  runWaiting();
}

/** @param {boolean} value */
function setLoading(value) {
  loading = value;
  byId("loading").hidden = !loading;
  document.body.classList.toggle("loading", loading);
}

/** @param {Position} next */
function show(next) {
  const advances = next.moves.length > (position?.moves.length ?? Infinity);
  position = next;
  const won = next.outlook === "won";
  if (won && mover) markCompleted(page.key); // opening a link to a win does not count
  byId("score").textContent = next.score;
  byId("hint").toggleAttribute("disabled", !next.choices);
  byId("undo").toggleAttribute("disabled", next.moves.length === 0);
  byId("lesson").textContent = courseItem?.guided ? message("server-side") : next.lesson;
  byId("lesson").hidden = !next.lesson;
  showWin(next);
  if (next.win) return;
  picture.show(next.picture, 0, advances);
  showStatus(next);
  showLog(next);
  showChoices(next);
  byId("lines").replaceChildren(...listingRows(next.board.listing.map(line => ({ ...line, number: 0 }))));
  const current = [...byId("lines").querySelectorAll(".current")];
  reveal(current.find(line => line.querySelector("b")?.textContent?.split(" ").includes(mover)) ?? current[0]);
  byId("history").scrollTop = byId("history").scrollHeight;
  if (next.moves.length > 0) bringIntoView(byId("play"), byId("play")); // a new game starts at its goal
}

/**
 * Puts the board in the place of the game if the position is a win.
 * @param {Position | undefined} next
 */
function showWin(next) {
  const win = next?.win;
  document.body.classList.toggle("won", Boolean(win));
  byId("game").hidden = Boolean(win);
  byId("next").hidden = !win;
  winBoard.element.hidden = !win;
  (win ? winBoard.tools : byId("play")).append(byId("actions"));
  winBoard.show(win);
  if (!win) return;
  courseItem?.makeRoom();
  winBoard.aside.replaceChildren(related, confirmView(next.confirm));
  winBoard.verdict.replaceChildren(
    html("p", { class: "holder" }, next.verdict?.[0] ?? ""),
    html("p", { class: "headline" }, win.headline),
    html("p", { class: "voice" }, win.cause ?? ""));
  winBoard.focus();
  bringIntoView(winBoard.verdict, winBoard.verdict);
}

/** Shows the next move of the win or, after the last, the first. The board has only what the challenge is about. */
function watch() {
  winBoard.stepBy(winBoard.isOnOpening ? -Infinity : 1);
}

/**
 * While a move is left, only a hint tells the player that the game is lost.
 * @param {Position} position
 */
function showStatus({ moves, choices, verdict }) {
  const texts = choices ? [] : (verdict ?? []);
  status.replaceChildren(...texts.map(text => html("p", { class: "bad" }, text)));
  if (moves.length === 0) status.append(html("p", {}, message("rules")));
}

/**
 * Keeps the entries that have not changed, so that a screen reader announces only the new ones.
 * @param {Position} position
 */
function showLog({ board }) {
  const entries = board.log ?? [];
  const log = byId("log");
  if ([...log.children].some((item, i) => item.textContent !== entries[i])) log.replaceChildren();
  log.append(...entries.slice(log.children.length).map(text => html("li", {}, text)));
  byId("history").hidden = entries.length === 0;
}

/** @param {Position} position */
function showChoices({ choices }) {
  const all = choices ?? [];
  const buttons = all.map(({ id, number, text, fault }) => {
    const button = html("button", { class: fault ? "fault" : "", "data-move": id }, html("kbd", {}, String(number)), " ", text);
    button.addEventListener("click", () => whenShown(() => choose(id)));
    return button;
  });
  byId("choices").replaceChildren(...buttons);
  const sameClient = buttons[all.findIndex(({ client, fault }) => client === mover && !fault)];
  (sameClient ?? buttons[0] ?? byId("undo")).focus({ preventScroll: true });
}

/** The first hint is a nudge. Only the second names the move. */
function showHint() {
  if (!position?.choices) return;
  const text = status.querySelector(".waiter") ? position.hint : position.nudge;
  status.replaceChildren(html("p", { class: "waiter" }, text));
  bringIntoView(byId("play"), byId("play"));
  if (text !== position.hint) return;
  const best = document.querySelector(`[data-move="${position.best}"]`);
  if (!(best instanceof HTMLElement)) return;
  best.classList.add("best");
  best.focus();
}

const keyScreen = "page-challenge";
const undo = () => go(position?.moves.slice(0, -1) ?? []);
const choiceButtons = () => [...byId("choices").querySelectorAll("button")];

/** @type {Record<string, () => void>} the actions that have a button */
const buttonActions = { hint: showHint, undo, restart: () => go([]) };
for (const [action, perform] of Object.entries(buttonActions)) {
  document.querySelector(`[aria-keyshortcuts="${keysOf(keyScreen, action)[0]}"]`)?.addEventListener("click", () => whenShown(perform));
}

/** @type {Record<string, ((key: string) => void) | undefined>} the actions that wait until the position is shown */
const gameActions = {
  ...buttonActions,
  previous: undo,
  next: () => choiceButtons().find(button => button === document.activeElement)?.click(),
  choose: key => choose(position?.choices?.find(({ number }) => number === Number(key))?.id),
};

/** @type {Record<string, (() => boolean | void) | undefined>} the other actions; false leaves the key to the browser */
const pageActions = {
  up: () => !document.activeElement?.matches("[tabindex='0']") && moveFocus(choiceButtons(), -1),
  down: () => !document.activeElement?.matches("[tabindex='0']") && moveFocus(choiceButtons(), 1),
  code: () => byId("lines").focus(),
  back: () => moveFocus(choiceButtons().slice(0, 1), 1),
  help: () => showKeyHelp(keyScreen),
  leave: leavePage,
};

addEventListener("keydown", event => {
  const { key, ctrlKey, altKey, metaKey } = event;
  if (ctrlKey || altKey || metaKey || document.querySelector("dialog[open]")) return;
  const action = actionOf(keyScreen, key);
  const inGame = gameActions[action];
  const onPage = pageActions[action];
  if (position?.win ? winBoard.perform(action) : picture.perform(action)) event.preventDefault();
  else if (inGame) whenShown(() => inGame(key));
  else if (onPage && onPage() !== false) event.preventDefault();
});
addEventListener("hashchange", load);

/** @type {Position} the start of the game, computed when the page was written; it has no picture if that failed */
const first = JSON.parse(byId("first").textContent ?? "");
if (first.picture) show(first);
setLoading(true);
load();
