"use strict";
const $ = id => document.getElementById(id);
const own = JSON.parse($("facts").textContent); // the run that the page is about
for (const other of own.others ?? []) { // the page stores once what all its runs share
  other.say = own.say;
  other.comparison.overview = own.comparison.overview;
}
let run = own; // the one that it shows
const { courseItem } = lessonUI;

/** Reports whether the page shows its own run, in any edition of the lesson. */
const showsOriginal = () => run === own || run.link === lessonUI.originalLink(run.link, own.link);

// make builds an element. Whatever is a text stays one.
function make(tag, name, ...inside) {
  const e = document.createElement(tag);
  if (name) e.className = name;
  e.append(...inside.filter(x => x !== undefined));
  return e;
}
/**
 * Replaces an element's content. If that removes the focused control, the focus stays nearby instead of falling to the body.
 * @param {Element} e
 * @param {...(Node | string)} inside
 */
function fill(e, ...inside) {
  const hadFocus = e.contains(document.activeElement);
  e.replaceChildren(...inside);
  if (hadFocus && !e.contains(document.activeElement)) (e.closest("[tabindex], dialog") ?? $("why")).focus({ preventScroll: true });
}
const part = (p, tag = "span") => Array.isArray(p) ? make(tag, p[1], p[0]) : make(tag, "", p || "");
const button = (text, act) => { const b = make("button", "", ...[text].flat()); b.onclick = act; return b; };
const link = (to, text) => { const a = make("a", "", text); a.href = to; return a; };
const say = (key, words) => run.say[key].replace(/{(\w+)}/g, (_, w) => words[w]);
const at = (e, percent) => { e.style.left = percent + "%"; return e; };

let steps, card; // of the run, and the place behind the last of them
const timeline = new lessonUI.Timeline($("marks"));
let given = {}; // what the reader has answered, by question
let place = 0;
let hasReadOpening = false; // the reader has gone on from the text that precedes a question at step 1
let overview; // the lessonUI.OverviewPlayer that covers the player, if any
let news = []; // what is said of the run until the reader goes on

let awaited = false; // the address has a run that is loading, or has failed to, so the player must not write to it

function setAwaited(value) {
  awaited = value;
  if (!value) document.body.classList.remove("awaiting");
}

/** Reports whether the page shows no questions and no answers: a challenge has answered them, or the run is the course's finale. */
const skipsQuiz = () => ["?answered", "?finale"].includes(location.search);

/** Returns the fields of a step that differ without the quiz. */
function withoutQuiz(step) {
  const marksQuestion = step.mark?.includes("?");
  return { asks: [], answers: [], mark: marksQuestion ? undefined : step.mark, ...step.noQuiz };
}

// show takes up a run. What a step leaves out is as it was before.
function show(next) {
  run = next;
  setAwaited(false);
  steps = [];
  for (const s of run.steps) {
    const before = steps.at(-1) || {};
    steps.push({ ...before, mark: undefined, passed: false, rows: [], words: [], asks: [], answers: [], moments: {}, ...s, ...(skipsQuiz() && withoutQuiz(s)), panes: { ...before.panes, ...s.panes } });
  }
  card = steps.length;
  given = lessonUI.loadPredictions(run);
  hasReadOpening = false;
  above = "";
  fill($("rows"), rest);
  document.title = courseItem?.heading ?? run.title;
  fill(document.querySelector("h1"), courseItem?.heading ?? run.title);
  fill($("chapter"), run.chapter || "");
  fill($("variants"), ...lessonUI.comparisonTabs(run.comparison));
  fill($("edition"), ...lessonUI.editionNote(run, $("simulator").textContent !== "", say));
  timeline.setSigns(steps.map(s => s.mark));
  $("place").max = card + 1;
  $("recipe").hidden = $("code").hidden = !run.code;
}

// Messages

const x = lane => run.columns[lane].x;
const names = lanes => lanes.map(l => run.columns[l].name).join(", ");
const lives = ["", "lives", "holds", "too", "stands"]; // by pane.Life
const [sent, flying, astray, here, loose, told] = [0, 1, 2, 3, 4, 5]; // pane.Way

function lifelines(all, before = all) {
  const has = life => life % 5 === 2 || life % 5 === 3;
  return [...all].map((life, lane) => life % 5 &&
    at(make("i", lives[life % 5] + (life > 4 ? " cut" : "") + (has(life) && !has(before[lane]) ? " from" : "")), x(lane))).filter(Boolean);
}

// mark is a sign for the eye: the text beside it says the same.
function mark(role, sign, x) {
  const s = at(make("s", role, sign), x);
  s.ariaHidden = true;
  return s;
}

let above = ""; // the lifelines of the row before
function row(r) {
  const li = make("li", "row" + (r.way === flying ? " flying" : ""), ...lifelines(r.lives, above));
  above = r.lives;
  const p = make("p", r.role, make("span", "", r.text));
  if (r.way === told) return li.append(p), li;
  p.prepend(make("small", "spoken", names(r.from) + (r.to ? " → " + names(r.to) : "") + ": ")); // for who does not see the arrow
  const way = r.way || sent, from = r.from.map(x), to = (r.to || []).map(x);
  if (way === here) {
    const right = from[0] <= 55;
    p.style[right ? "marginLeft" : "marginRight"] = `calc(${right ? from[0] : 100 - from[0]}% + .7rem)`;
    p.style.textAlign = right ? "left" : "right";
    li.append(p, mark(r.role, /[^─-╿]/.test(r.sign) ? r.sign : "•", from[0]));
  } else {
    let low = Math.min(...from, ...to), high = Math.max(...from, ...to);
    p.style.marginRight = `calc(${100 - high}% + .9rem)`;
    p.style.textAlign = "right";
    const back = to[0] < from[0];
    if (way === astray) { // it does not get there
      const short = (high - low) * .2;
      if (back) low += short; else high -= short;
      to[0] = back ? low : high;
    }
    const line = at(make("b", (r.role || "") + (way === loose ? " loose" : "")), low);
    line.style.width = high - low + "%";
    li.append(p, line);
    if (way === astray) li.append(mark("bad end", "✗", to[0]));
    else if (r.sign) li.append(mark(r.role + " end", r.sign, (low + high) / 2));
    else for (const t of to) for (const way of ["left", "right"])
      if (from.some(f => way === "left" ? f > t : f < t)) li.append(at(make("u", (r.role || "") + " " + way), t));
  }
  if (r.at) li.append(make("time", "", r.at));
  return li;
}

// build makes the rows of the steps up to one, which stay.
const rest = make("li", "row rest");
function build(upTo) {
  for (let i = $("rows").children.length - 1; i <= upTo; i++) {
    const s = steps[i], spoken = s.rows.some(r => r.way === told && r.text === s.why);
    rest.before(make("li", "", spoken ? "" : make("p", "why", s.why), make("ol", "", ...s.rows.map(row))));
  }
}

function lanes(i) {
  build(i);
  [...$("rows").children].forEach((li, n) => { if (li !== rest) { li.hidden = n > i; li.className = n === i ? "new" : ""; } });
  const signs = steps[i].signs || [];
  fill($("heads"), make("div", "", ...run.columns.map((c, lane) => at(make("span", "", part(signs[lane]), c.name), c.x))));
  const last = steps.slice(0, i + 1).flatMap(s => s.rows).at(-1);
  fill(rest, ...lifelines(last ? last.lives : ""));
  const newest = $("rows").children[i];
  $("lanes").scrollTop = place < card && newest.offsetHeight > $("lanes").clientHeight - 60 ? newest.offsetTop - 40 : $("lanes").scrollHeight;
}

// How things stand

function table(lines) {
  const most = Math.max(...lines.map(l => l.length));
  return make("table", "", ...lines.map(line => {
    const tr = make("tr", "", ...line.map(p => part(p, "td")));
    tr.lastChild.colSpan = most - line.length + 1;
    return tr;
  }));
}

/** Returns the facts.moment that the picture shows, unless it shows the end of step i. */
const momentOf = i => keyStep()?.moment ?? steps[i].moments?.[stage.event];

/** What each pane shows, by name. An unchanged pane stays in the page, because a long table is slow to lay out. */
let shownPanes = new Map();

function panes(i) {
  const before = shownPanes;
  shownPanes = new Map();
  for (const name of run.panes.filter(name => steps[i].panes[name])) {
    const lines = momentOf(i)?.panes?.[name]?.map(n => run.topology.lines[n]) ?? steps[i].panes[name];
    const text = JSON.stringify(lines), old = before.get(name);
    shownPanes.set(name, old?.text === text ? old : { text, elements: [make("h2", "", name), table(lines)] });
  }
  const wanted = [...shownPanes.values()].flatMap(pane => pane.elements);
  for (const e of [...$("panes").children]) if (!wanted.includes(e)) e.remove();
  wanted.forEach((e, n) => { if (!e.isConnected) $("panes").insertBefore(e, $("panes").children[n] ?? null); });
}

/** Returns the narration of a step, divided where the picture can have reached. */
function narration({ why, moments }) {
  const text = [...why];
  const starts = [...new Set([0, ...Object.values(moments).map(moment => moment.told ?? 0)])].sort((a, b) => a - b);
  return make("p", "narration", ...starts.map((start, n) => {
    const span = make("span", "", text.slice(start, starts[n + 1]).join(""));
    span.dataset.start = start;
    return span;
  }));
}

/** The moment that the narration and the panes show: a facts.moment, null for the end of the step, or undefined if none yet. */
let beside;

/** Brings the narration and the panes to the moment of the picture. */
function followPicture() {
  const i = pictured(), moment = momentOf(i) ?? null;
  if (moment === beside) return;
  beside = moment;
  panes(i);
  if (document.body.matches(".recipe")) code(i);
  for (const span of $("why").querySelectorAll(".narration > span")) span.classList.toggle("faint", +span.dataset.start >= moment?.told);
}

function code(i) {
  const { names = {}, line = -1, back } = momentOf(i)?.code || steps[i].code || {};
  const lines = (run.code || []).map(([, code, comment], n) => {
    const indent = code.trim() ? code.search(/\S/) : code.length;
    const above = make("span", "faint", comment), text = make("code", "", ...lessonUI.highlightRecipe(code.trimEnd())); // above is what is said of the line
    above.style.paddingLeft = indent + "ch";
    text.style.paddingLeft = indent + 4 + "ch"; // for what does not fit on the line
    text.style.textIndent = -indent - 4 + "ch";
    return make("tr", (names[n] ? "here" : "") + (n === line ? " acts" : ""), make("td", "", names[n] ? names[n] + " ▸" : ""),
      make("td", "", comment ? above : "", text));
  });
  fill($("code"), make("h2", "", say("recipe")), back ? make("p", "holder", back) : "", make("table", "", ...lines));
  if (lines[line] && document.body.matches(".recipe")) $("code").scrollTop = lines[line].offsetTop - $("code").clientHeight / 2;
}

// What happened, and why

const bare = s => s.toLowerCase().split(/[ ,;，、；[\]]+/).filter(Boolean).join(" ");
const right = q => bare(given[q]) === bare(run.asks[q].answer);
const open = i => i < card ? steps[i].asks.find(q => given[q] === undefined) : undefined;

function answer(q, text) {
  if (!text.trim()) return;
  given[q] = text.trim();
  lessonUI.savePrediction(run, q, given[q]);
  go(open(place) === undefined && !awaitsMove() ? place + 1 : place);
  $("why").focus({ preventScroll: true });
}

function question(q) {
  const { ask, choices } = run.asks[q];
  const numbered = choices && !choices.some(c => c.trim() && !isNaN(c));
  if (choices) return [make("p", "", ask), make("div", "choices", ...choices.map((c, n) => button(numbered ? [make("kbd", "", n + 1), " ", c] : c, () => answer(q, c))))];
  const input = make("input"), form = make("form", "choices", input, make("button", "", say("answer")));
  input.setAttribute("aria-label", ask);
  form.onsubmit = e => { e.preventDefault(); answer(q, input.value); };
  return [make("p", "", ask), form];
}

/** Reports whether the reader is at step 1, and its question is unanswered. */
const atFirstQuestion = () => place === 0 && open(0) !== undefined;

/** Reports whether the page shows the opening text, so that a lesson tells before it asks. */
const showsOpening = () => atFirstQuestion() && !hasReadOpening;

/**
 * Moves between the opening text and the question of step 1.
 * @param {boolean} toQuestion
 */
function turnFirstStep(toQuestion) {
  hasReadOpening = toQuestion;
  go(0);
}

/** Returns what the first step says only outside the course, or "". */
const primer = () => run.primer && !courseItem?.guided ? make("p", "", run.primer) : "";

/**
 * Returns the definitions of the terms that a step introduces, or "".
 * @param {{words: number[]}} step
 */
function definitionsOf(step) {
  const terms = step.words.map(w => make("div", "", make("dt", "", run.words[w][0]), make("dd", "", run.words[w][1])));
  return terms.length ? make("dl", "terms", ...terms) : "";
}

/**
 * Returns the primer, or else the lesson's goal and the definition of a term that its question uses.
 * @returns {(Element | string)[]}
 */
function openingText() {
  const goal = run.title === own.title ? document.querySelector("meta[name=description]").content : run.title;
  return primer() ? [primer()] : [make("p", "", goal), definitionsOf(steps[0])];
}

function verdict(q) {
  const key = given[q] === undefined ? "unanswered" : right(q) ? "right" : "wrong";
  const sign = { unanswered: "?", right: "✓", wrong: "✗" }[key], role = { unanswered: "faint", right: "holder", wrong: "bad" }[key];
  const justAsked = given[q] !== undefined && steps.slice(Math.max(0, place - 1), place + 1).some(s => s.asks.includes(q));
  const reminder = justAsked ? [] : [run.asks[q].ask, make("br")];
  return make("p", "", ...reminder, make("span", role, sign + " " + say(key, { answer: run.asks[q].answer, given: given[q] })), " " + (run.asks[q].because || ""));
}

/**
 * Returns a line that shows that an answer was taken, from its question until its verdict.
 * @param {number} i the index of a step
 */
function receipt(i) {
  const soFar = steps.slice(0, i + 1);
  const q = soFar.flatMap(s => s.asks).findLast(q => given[q] !== undefined && !soFar.some(s => s.answers.includes(q)));
  return q === undefined ? "" : make("p", "faint receipt", say("said", { given: given[q] }));
}

/** Reports whether the ending of the course has led here. */
const isFinale = () => Boolean(own.finale && own.home) && location.search === "?finale";

let finaleLock = () => make("span", "", say(run.edited ? "finale.other" : "finale.bundled", { exercise: own.finale[0].title }));

const finaleExercises = () => own.finale.map(exercise => ({ ...exercise, address: sibling(exercise.lesson + ".html") + "?exercise" }));
let finaleGrade = () => ""; // a playground grades the learner's answer
let finaleCode = () => ""; // and shows its code

function ending() {
  if (isFinale() && run.parts) {
    const everyMoment = link(finaleExercises()[0].address, say("finale.moments", { exercise: own.finale[0].title }));
    return [make("h2", "", run.title), make("p", "", finaleLock()), finaleGrade(), lessonUI.partsView(run.parts, everyMoment), make("p", "", say("finale.real"), " ", link(own.home + "#next-steps", say("finale.next"))), finaleCode()];
  }
  const answered = Object.keys(given).map(Number);
  const score = { right: answered.filter(right).length, of: answered.length };
  const ways = (courseItem?.guided ? [] : run.next || []).map(followPath).filter(([to]) => opens(to) && !(run.comparison && (to.startsWith("#") || following()))).flatMap(([to, text]) => [" · ", link(sibling(to), text)]).slice(1);
  const parts = run.parts && lessonUI.partsView(run.parts);
  const unseen = courseItem?.guided && courseItem.kind === "watch" && showsOriginal() && !courseItem.finished && !following();
  return [unseen && make("p", "note", say("unseen")), make("h2", "", run.term || say("summary")), !run.moves && parts, run.comparison && lessonUI.comparisonSummary(run.comparison, say), ...(run.end || []).map(p => part(p, "p")),
    run.moves && parts, // the outcome of a what-if comes first
    run.topology?.bars && lessonUI.stillView(run.topology.bars),
    run.limits ? make("p", "", button(run.limits.title, limits)) : "", lessonUI.confirmView(run.confirm), score.of ? make("p", "", say("score", score)) : "",
    ways.length ? make("p", "", say(continues() ? "related" : "onward") + " ", ...ways) : ""].filter(Boolean);
}

// sibling returns the address of a page of the site in this page's language. All of them end as the index does.
const sibling = to => to.startsWith("#") ? to : own.home.replace("index", to.replace(/\.html$/, ""));
/**
 * Replaces a suggested lesson with the next one on the learning path from which the user opened this lesson.
 * @param {[string, string]} next an address and a title
 */
const followPath = next => !next[0].startsWith("#") && run.lesson === own.lesson && own.nextOnPath?.[lessonUI.chosenPath()] || next;
const following = () => lessonUI.nextRun(run.comparison);
/** Reports whether Continue leads on to the next item of the course. */
const continues = () => courseItem?.finished && !following();
let opens = to => own.home && !to.startsWith("#"); // a page of the site; only a playground performs runs

let awaitsMove = () => false; // only a playground can make the move that a driven run waits for
let idleView = text => make("p", "note", text);

/** Returns the facts.keyStep, if the picture shows it. */
const keyStep = () => place === card && !stage.showsSequence ? run.topology?.key : undefined;

/** Returns the index of the step that the picture shows. With the summary, it is the step that the summary is about. */
function pictured() {
  return keyStep()?.step ?? Math.min(place, card - 1);
}

function why(i) {
  if (i === card) return [...news, run.topology?.key && make("p", "faint pictured", run.topology.key.caption), ...ending()].filter(Boolean);
  if (showsOpening()) return [...news, ...openingText()];
  const q = open(i);
  if (q !== undefined) return [...news, ...question(q)];
  const s = steps[i];
  const whole = $("simulator").textContent !== ""; // otherwise the course lacks the tasks that define some terms
  const standsAlone = run.lesson && !courseItem?.guided;
  const words = standsAlone || courseItem?.guided && whole && !run.newer ? [] : s.words.map(w => button(run.words[w][0], () => about(w)));
  const definitions = standsAlone ? definitionsOf(s) : courseItem?.guided && whole && run === own && courseItem.definitions(i + 1);
  const warning = run.warning && !news.length ? make("p", "bad", run.warning) : "";
  const finale = isFinale() && make("p", "choices", finaleLock(), button(say("finale.skip"), () => go(card)));
  return [...news, warning, finale, i === 0 && primer(), narration(s), ...s.answers.map(verdict), receipt(i), definitions, words.length ? make("small", "", say("terms"), ...words) : "",
    i === card - 1 && run.rest && idleView(run.rest), i === card - 1 && run.rest && lessonUI.confirmView(run.confirm)].filter(Boolean);
}

// Going about

// The address leads to where the reader is. It is only written when they rest: browsers limit how often.
let resting;
const address = () => awaited ? location.hash : "#" + (run.link ? run.link + "," : "") + "step=" + (overview?.step ?? place + 1);
function write() {
  const before = location.hash; // a link followed in the meantime must not be overwritten before its popstate event
  clearTimeout(resting);
  resting = setTimeout(() => { if (location.hash === before) history.replaceState(history.state, "", address()); }, 200);
}

// target reads the URL fragment, undoing the percent-encoding and trailing punctuation that mail and chat programs add.
function target() {
  const decode = text => { try { return decodeURIComponent(text); } catch { return text; } };
  let text = location.hash.slice(1);
  for (let i = 0; i < 3 && !text.includes("="); i++) text = decode(text);
  const parts = text.replace(/(?:,|%2C)(lesson|edition|scenario|run|lock|files|set|seed|move|step)(?:=|%3D)/gi, ",$1=").split(",");
  const trim = part => part.replace(/(?:(?![-_%])[\p{P}\s>`])+$/u, ""); // packed values may end in - or _
  while (parts.length && !trim(decode(parts.at(-1)))) parts.pop();
  if (parts.length) { // the browser escapes quotes, brackets and non-ASCII punctuation
    parts.push(trim(parts.pop()).replace(/(?:%[0-9a-f]{2}|[^\w%=+-])+$/i, tail => encodeURIComponent(trim(decode(tail)))));
  }
  const isStep = part => part.startsWith("step=");
  const fields = parts.filter(p => !isStep(p)).join(",").replace(/%3D/gi, "=");
  const step = parts.findLast(isStep)?.slice("step=".length);
  return { link: lessonUI.addressedLink(fields, step, own.link), step };
}

// arrive opens the step that a link names, or says that it does not exist.
function arrive(step = 1, said = []) {
  if (lessonUI.isOverviewStep(run.comparison, step)) {
    go(0);
    overview = new lessonUI.OverviewPlayer(run, step, write);
    return;
  }
  const wanted = /^\d+$/.test(step) ? +step : 0, shown = Math.max(1, Math.min(wanted, card + 1));
  go(shown - 1, shown === wanted ? said : [make("p", "bad", say(shown > 1 ? "link.beyond" : "link.invalid", { step, last: card })), ...said]);
}

// visit goes where the address leads.
function visit() {
  clearTimeout(resting); // else the address of the step before could still take its place
  setAwaited(false);
  const { link, step } = target();
  const embedded = own.others?.find(other => other.link === link);
  if (embedded && run !== embedded) show(embedded);
  if (link && link !== own.link) return link === run.link ? arrive(step) : elsewhere(link, step);
  if (run !== own) show(own);
  const start = own.start ?? (own.comparison?.overview?.opens ? lessonUI.overviewStep(1) : 1);
  arrive(location.hash ? step : start);
}

// elsewhere goes to another run, which takes the simulator.
let elsewhere = (link, step) => {
  go(0, [make("p", "bad", lessonUI.missingRunText(link, step, own.link, say))]);
  clearTimeout(resting); // the address keeps the link until the reader goes on
};

let lastPlace = () => card; // a playground shows no summary of a run that has not ended

/** Reports whether a second tap on Next would lose the current step: it asks a question, or is the summary. */
const mustBeSeen = () => place === card || open(place) !== undefined;

function go(to, said = []) {
  if (awaited) return;
  const showStep = lessonUI.holdControls($("why"), $("go"));
  if (overview) given = lessonUI.loadPredictions(run); // the overview asks this run's first question
  overview?.close();
  overview = undefined;
  place = Math.max(0, Math.min(to, lastPlace()));
  news = said;
  if (mustBeSeen()) lessonUI.guardNewScreen();
  const i = Math.min(place, card - 1);
  document.body.classList.toggle("ending", place === card);
  document.body.classList.toggle("compared", place === card && !!run.comparison && !following());
  document.body.classList.toggle("driven", !!run.moves);
  if (run.lesson && !run.edited && !run.origin && !run.moves) lessonUI.markSeen(showsOriginal() && courseItem?.kind === "watch" ? courseItem.key : run.lesson, place, card, !following());
  if (showsOriginal()) courseItem?.remember(lessonUI.placeFragment(run.link, place + 1));
  fill($("why"), ...why(place));
  document.body.classList.toggle("asking", steps.some((_, later) => later >= place && open(later) !== undefined));
  playback.setPlaying(false); // playback resumes only after its own steps
  if (place > 0 || hasReadOpening) courseItem?.makeRoom();
  beside = undefined;
  if (stage.show(run.topology, keyStep()?.frame ?? pictured(), playback.speed)) lanes(i);
  followPicture();
  $("place").value = place + 1;
  timeline.seek(place);
  const first = neighbor(-1, i) + 1, step = first < i ? `${first + 1}–${i + 1}` : i + 1;
  $("place").setAttribute("aria-valuetext", place === card ? say("summary") : say(first < i ? "position.range" : "position", { step, of: card }));
  fill($("count"), `${step} / ${card}`, make("span", "time", ` · ${steps[i].at} s`));
  $("back").ariaDisabled = place === 0 && !(atFirstQuestion() && hasReadOpening); // a button that is disabled would keep the keys
  $("next").ariaDisabled = awaitsMove() || place === card && !following();
  $("why").scrollTop = 0; // last, because it forces a layout
  showStep();
  write();
}

// forward stops at a question that is leapt over.
function forward(to) {
  if (showsOpening()) return turnFirstStep(true);
  for (let i = place + 1; i < to; i++) if (open(i) !== undefined) return go(i);
  go(to);
}

/**
 * Returns the place that a step in a direction leads to.
 * @param {1 | -1} direction
 * @param {number} [from]
 */
function neighbor(direction, from = place) {
  let to = from + direction;
  while (steps[to]?.passed) to += direction;
  return to;
}

function back() {
  if (overview) return overview.move(-1);
  return atFirstQuestion() ? turnFirstStep(false) : go(neighbor(-1));
}

function next() {
  if (awaited) return;
  if (overview) return overview.move(1);
  if (showsOpening()) return turnFirstStep(true);
  if (awaitsMove()) return;
  if (place < card || !following()) return go(neighbor(1));
  clearTimeout(resting); // a pending write would undo the navigation
  location.hash = following();
}

const stage = new lessonUI.Stage(followPicture);

/**
 * Moves to the next or the previous message.
 * @param {1 | -1} direction
 */
function stepMessage(direction) {
  playback.setPlaying(false);
  const leave = () => direction > 0 && awaitsMove() ? undefined : go(place + direction);
  const position = place === card ? leave() : stage.stepMessage(direction, leave);
  if (position) fill($("count").lastChild, " · " + say("message.position", position));
}

function switchView() {
  stage.toggle();
  go(place, news);
}

// Playback allows time to read each step, and pauses at questions and at the summary.
const playback = new lessonUI.Playback($("play"), say, {
  duration: () => isFinale() ? 700 : Math.max(1200 + 110 * steps[place].length, stage.duration + 800),
  advance() {
    if (awaitsMove()) return false;
    if (showsOpening()) turnFirstStep(true);
    else go(place === card ? 0 : neighbor(1));
    return place < card && open(place) === undefined && !awaitsMove();
  },
});

function landmark(by) {
  for (let i = place + by; i >= 0 && i < card; i += by) if (steps[i].mark) return by > 0 ? forward(i) : go(i);
}

function element(n) {
  return typeof n === "string" ? n : make(n[0], "", ...n.slice(1).map(element));
}

// sources lists the lesson's references. Only web addresses become links.
function sources() {
  const items = (run.sources || []).map(s => make("li", "", /^https?:\/\//.test(s) ? link(s, s) : s));
  return items.length ? [make("h2", "", say("sources")), make("ul", "sources", ...items)] : [];
}

// about shows the help. The board passes the name of its own screen.
function about(word, screen) {
  const list = make("dl", "", ...(run.words || []).flatMap(([name, means]) => [make("dt", "", name), make("dd", "", means)]));
  const keys = screen ? lessonUI.keyHelp(screen) : lessonUI.keyHelp("page-player", action => action in keyActions);
  dialog(keys, make("p", "faint legend", say("keys.timeline")),
    make("h2", "", run.title), ...(run.text || []).map(element), ...sources(), make("h2", "", say("glossary")), list, make("p", "faint", document.body.dataset.credit));
  if (word !== undefined) list.children[2 * word].scrollIntoView();
}

/** Shows which faults break the run's lock. */
function limits() {
  if (run.limits) dialog(make("h2", "", run.limits.title), ...lessonUI.limitsView(run.limits));
}

// dialog shows something over the page.
function dialog(...inside) {
  playback.setPlaying(false);
  fill($("text"), ...inside.filter(Boolean));
  if (!$("about").open) $("about").showModal();
}

let linking; // a playground's promise that the address has the link of the code that was run

async function copy() {
  await linking;
  const to = new URL(location.pathname + address(), location.href).href;
  try {
    await navigator.clipboard.writeText(to);
    $("link").textContent = say("link.copied");
    setTimeout(() => { $("link").textContent = say("link"); }, 1500);
  } catch { // a frame may not
    const field = make("input");
    field.value = to;
    field.readOnly = true;
    field.ariaLabel = say("link");
    dialog(make("h2", "", say("link.title")), field);
    field.select();
  }
}

function recipe() {
  $("recipe").setAttribute("aria-pressed", document.body.classList.toggle("recipe"));
  code(Math.min(place, card - 1));
}

// closeInnermost undoes the first of these that applies: playback, the recipe and the user's changes to the run.
// It never leaves the page, nor the run of an edited lock, because Esc has just closed its editor.
function closeInnermost() {
  if (playback.playing) playback.setPlaying(false);
  else if (document.body.matches(".recipe")) recipe();
  else if (!run.edited || run.changes || run.origin) document.querySelector("#changed a")?.click();
}

// The actions of the keys; see js/keys.js. Those without a function apply only to a question.
const keyActions = {
  next, proceed: next, previous: back, up: undefined, choose: undefined, back: closeInnermost, code: recipe, help: () => about(), leave: lessonUI.leavePage,
  hint: () => $("why").querySelector(".hint:not([hidden])")?.click(),
  first: () => overview ? overview.go(0) : go(0),
  last: () => overview ? overview.go(overview.screens.length) : go(card),
  "next-key-event": () => landmark(1), "previous-key-event": () => landmark(-1),
  "next-message": () => stepMessage(1), "previous-message": () => stepMessage(-1),
  view: switchView, play: () => playback.toggle(), limits, copy,
};

/** The steps that the user has asked for while a run loads. */
const keptSteps = [];

/** Keeps an action for the run that is loading, if it steps. Esc discards the earlier ones. */
function keepStep(action) {
  if (action === "back") keptSteps.length = 0;
  if (["next", "proceed", "previous", "first", "last"].includes(action)) keptSteps.push(action);
}

/** Takes the kept steps. It drops the rest at a question, which the user has not seen. */
function takeKeptSteps() {
  for (const action of keptSteps.splice(0)) {
    const isAsking = overview ? overview.screens[overview.index]?.asks : open(place) !== undefined && !showsOpening();
    if (isAsking) return;
    keyActions[action]();
  }
}

addEventListener("keydown", e => {
  const typing = e.target.matches("input:not([type=range]), #editor"), pressing = [" ", "Enter"].includes(e.key) && e.target.matches("button, a, select, summary");
  if (e.defaultPrevented || e.ctrlKey || e.altKey || e.metaKey || typing || pressing) return;
  const action = lessonUI.actionOf("page-player", e.key);
  if ($("about").open) return action === "leave" && $("about").close();
  if (awaited && !["copy", "help", "leave", "edit"].includes(action)) return keepStep(action);
  if (overview?.pressInQuestion(action)) return e.preventDefault();
  if (overview?.takes(action, e.key)) return;
  const choices = overview || open(place) === undefined ? [] : [...document.querySelectorAll("#why div.choices button")];
  if (lessonUI.pressInQuiz(choices, action, e.key)) return e.preventDefault();
  if (e.repeat && place === card && keyActions[action] === next) return; // a held key stops at the summary
  if (keyActions[action]) { e.preventDefault(); keyActions[action](); }
});

lessonUI.onSwipe(next, back);

// On paper there is the whole run.
addEventListener("beforeprint", () => { lanes(card - 1); code(Math.min(place, card - 1)); for (const li of $("rows").children) li.hidden = false; fill($("why"), ...ending()); });
addEventListener("afterprint", () => overview || go(place));

for (const a of document.querySelectorAll("a[hreflang]")) a.onclick = a.onpointerdown = () => { a.hash = address(); };
$("back").onclick = back;
$("next").onclick = next;
$("view").onclick = switchView;
$("speed").onchange = () => playback.setSpeed(+$("speed").value);
$("help").onclick = () => about();
$("recipe").onclick = recipe;
$("link").onclick = copy;
$("place").oninput = () => go($("place").value - 1);
rest.ariaHidden = true;
const opensLessonAtStart = !location.hash && !["?answered", "?exercise", "?finale"].includes(location.search);
if (opensLessonAtStart && lessonUI.isCompleted(courseItem?.key ?? own.lesson)) { // a finished lesson asks again
  for (const each of [own, ...own.others ?? []]) lessonUI.forgetPredictions(each);
}
show(own);
addEventListener("popstate", () => visit()); // two history entries can have the same address
queueMicrotask(() => visit()); // after playground.js, which follows in the same script

function playFinale() {
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) go(card);
  else playback.setPlaying(true);
}
let startFinale = playFinale; // a playground first puts the learner's lock in place
if (isFinale() && !location.hash) queueMicrotask(() => startFinale());
