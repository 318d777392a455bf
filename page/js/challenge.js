// A challenge page. The URL's fragment lists the moves, so the address is a link and the browser's Back button undoes.

import { byId, formatter, html } from "./dom.js";
import { LivePicture } from "./picture.js";
import { markCompleted } from "./progress.js";
import { Simulator } from "./simulator.js";

/**
 * simulator.challengeResponse in Go.
 * @typedef {object} Position
 * @property {string[]} moves
 * @property {string} score
 * @property {{id: string, client: string, text: string, fault: boolean}[] | null} choices
 * @property {"winnable" | "won" | "dead-end" | "undecided"} outlook
 * @property {string[] | null} verdict
 * @property {string} best
 * @property {string} hint
 * @property {string} lesson
 * @property {{text: string, clients: string[] | null}[]} code
 * @property {string[] | null} events
 * @property {import("./picture.js").Picture} picture
 * @property {string} replay
 */

/**
 * page.challengeData in Go.
 * @type {{name: string, key: string, playground: string, messages: Record<string, string>}}
 */
const page = JSON.parse(byId("data").textContent ?? "");
const message = formatter(page.messages);
const simulator = new Simulator(message);
const picture = new LivePicture(byId("picture"));
const status = byId("status");

/** @type {Position | undefined} */
let position;

/** The client that moved last. It keeps the focus, so that Enter runs it step by step. */
let mover = "";

/** @param {string[]} moves */
function go(moves) {
  location.hash = moves.join(",");
}

async function load() {
  const { hash } = location;
  for (const a of document.querySelectorAll("a")) {
    if (a.hreflang) a.hash = hash;
  }
  try {
    const next = await simulator.ask({ ask: "challenge", link: page.name + hash });
    if (hash === location.hash) show(next);
  } catch (error) {
    if (hash !== location.hash) return;
    const why = error instanceof Error ? error.message : String(error);
    status.replaceChildren(html("p", { class: "bad" }, message("link.failed", { why })));
  }
}

/** @param {Position} next */
function show(next) {
  position = next;
  const won = next.outlook === "won";
  if (won && mover) markCompleted(page.key); // opening a link to a win does not count
  byId("score").textContent = next.score;
  byId("hint").toggleAttribute("disabled", !next.best);
  byId("undo").toggleAttribute("disabled", next.moves.length === 0);
  byId("onward").hidden = !won;
  byId("lesson").textContent = next.lesson;
  byId("replay").setAttribute("href", `${page.playground}#${next.replay}`);
  picture.show(next.picture);
  showStatus(next);
  showChoices(next);
  showCode(next);
}

/** @param {Position} position */
function showStatus({ moves, events, verdict, outlook }) {
  const narration = moves.length === 0 ? [message("rules")] : (events ?? []);
  const emphasis = outlook === "won" ? "holder" : "bad";
  status.replaceChildren(
    ...(verdict ?? []).map((text, i) => html("p", { class: i === 0 ? emphasis : "voice" }, text)),
    ...narration.map(text => html("p", {}, text)),
  );
}

/** @param {Position} position */
function showChoices({ moves, choices, outlook }) {
  const all = choices ?? [];
  const buttons = all.map(({ id, client, text, fault }, i) => {
    const button = html("button", { class: fault ? "fault" : "", "data-move": id }, html("kbd", {}, String(i + 1)), text);
    button.addEventListener("click", () => {
      mover = client;
      go([...moves, id]);
    });
    return button;
  });
  byId("choices").replaceChildren(...buttons);
  const sameClient = buttons[all.findIndex(({ client, fault }) => client === mover && !fault)];
  (outlook === "won" ? status : (sameClient ?? buttons[0] ?? byId("undo"))).focus({ preventScroll: true });
}

/** @param {Position} position */
function showCode({ code }) {
  const rows = code.map(({ text, clients }) =>
    html("div", { class: clients ? "current" : "" }, html("b", {}, clients ? `${clients.join(",")}▸` : ""), html("span", {}, text)),
  );
  byId("lines").replaceChildren(...rows);
  // Scroll to each client, ending with the one that moved, in case they do not all fit.
  const current = rows.filter((_, i) => code[i].clients);
  for (const row of [...current, ...rows.filter((_, i) => code[i].clients?.includes(mover))]) row.scrollIntoView({ block: "nearest" });
}

function showHint() {
  const best = document.querySelector(`[data-move="${position?.best}"]`);
  if (!position || !(best instanceof HTMLElement) || best.matches(".best")) return;
  best.classList.add("best");
  best.focus();
  status.prepend(html("p", { class: "waiter" }, position.hint));
}

byId("hint").addEventListener("click", showHint);
byId("undo").addEventListener("click", () => go(position?.moves.slice(0, -1) ?? []));
byId("reset").addEventListener("click", () => go([]));
addEventListener("keydown", ({ key, ctrlKey, altKey, metaKey }) => {
  if (ctrlKey || altKey || metaKey || !/^[1-9a-z]$/.test(key)) return;
  const button = byId("choices").children[Number(key) - 1] ?? document.querySelector(`[aria-keyshortcuts="${key}"]`);
  if (button instanceof HTMLElement) button.click();
});
addEventListener("hashchange", load);
load();
