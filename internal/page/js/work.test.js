// Tests the rules of docs/sharing.md for the learner's code, without a browser. TestWorkRules in Go runs this file.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { beforeEach, test } from "node:test";

import { firstWork, isBegun } from "./answers.js";
import { checksum } from "./checksum.js";
import { earlierTexts, gradeOf, lastPassed, saveGrade, saveRun } from "./kept.js";
import { siteStore } from "./local.js";
import { written } from "./tab.js";
import { Work, workOn } from "./work.js";
import { renameWork, upgradeStorage } from "./work-upgrade.js";

/** A storage area. It refuses to store anything while isFull is set. */
class Area extends Map {
  isFull = false;

  keys = () => [...super.keys()];
  getItem = key => this.get(key) ?? null;
  removeItem = key => this.delete(key);

  setItem(key, value) {
    if (this.isFull) throw new Error("the storage is full");
    this.set(key, value);
  }
}

beforeEach(() => {
  Object.defineProperty(globalThis, "localStorage", { value: new Area(), configurable: true });
  for (const key of siteStore.keys("")) siteStore.remove(key); // what a full storage has refused
  written.clear();
});

const name = "own-lock.herd.star";
const lock = { name, start: "starter", starters: [checksum("starter")] };
const listed = (lockName = name) => earlierTexts(lockName, false).map(({ text }) => text);

function run(text, result) {
  saveRun(name, text);
  saveGrade(name, text, { result });
}

/** Returns a seeded generator of whole numbers below a limit. */
function generator(seed) {
  let state = seed + 1;
  return limit => {
    state = (state * 48271) % (2 ** 31 - 1);
    return Math.floor(state / 16) % limit;
  };
}

/** A learner with several tabs, who predicts what the site keeps. */
class Learner {
  /** The work, or undefined if there is none. */
  work;

  /** The tab that has written the work. */
  author;

  /** Distinct texts, oldest first. */
  runs = [];
  replaced = [];

  passed;
  typed = 0;

  /** @type {{written: [string, string][], editor: Work}[]} */
  tabs = [];

  constructor(random) {
    this.random = random;
    this.newTab();
  }

  pick(choices) {
    return choices[this.random(choices.length)];
  }

  newText() {
    return `text ${++this.typed}`;
  }

  focus(tab) {
    if (this.tab) this.tab.written = [...written];
    this.tab = tab;
    written.clear();
    for (const entry of tab.written) written.set(...entry);
  }

  newTab() {
    this.focus({ written: [] });
    this.tabs = [...this.tabs.slice(-2), this.tab];
    this.visit();
  }

  switchTab() {
    this.focus(this.pick(this.tabs));
  }

  /** Stands for a reload, Back, Forward, and every other way to the editor that has no code in its address. */
  visit() {
    this.tab.editor = new Work(lock);
    assert.equal(this.tab.editor.shown, this.work ?? lock.start);
  }

  openLink() {
    const code = this.pick([`link ${this.random(3)}`, this.runs.at(-2) ?? "link"]);
    this.tab.editor = new Work(lock, code);
    assert.equal(this.tab.editor.shown, code);
  }

  /** Tells a tab of the others' changes. A frozen tab learns of them late, and may type first. */
  storageEvent() {
    const { editor } = this.tab;
    editor.follow();
    if (!editor.isView) assert.equal(editor.shown, this.work ?? lock.start);
  }

  static moveToEnd(texts, text) {
    return [...texts.filter(other => other !== text), text];
  }

  change(text, isKept) {
    if (isKept && this.work) this.replaced = Learner.moveToEnd(this.replaced, this.work);
    this.work = text === lock.start ? undefined : text;
    this.author = this.tab;
  }

  type() {
    const { editor } = this.tab;
    const text = this.newText();
    this.change(text, editor.isView || this.author !== this.tab);
    editor.edit(text);
  }

  reset() {
    this.change(lock.start, true);
    this.tab.editor.replace(lock.start);
  }

  restore() {
    const text = this.pick(listed());
    if (!text) return;
    this.change(text, true);
    this.tab.editor.replace(text);
  }

  run() {
    const { shown, isView, isStarter } = this.tab.editor;
    if (isView || isStarter(shown)) return;
    const passes = Number(shown.split(" ")[1]) % 23 === 0;
    run(shown, passes ? "passed" : "failed");
    this.runs = Learner.moveToEnd(this.runs, shown);
    if (passes) this.passed = shown;
  }

  typeAndRun() {
    this.type();
    this.run();
  }

  check() {
    assert.equal(workOn(lock), this.work);
    const all = earlierTexts(name, false);
    const texts = all.map(({ text }) => text);
    const promised = [...this.runs.slice(-30), ...this.replaced.slice(-30), ...(this.passed ? [this.passed] : [])];
    assert.deepEqual(promised.filter(text => !texts.includes(text)), [], "these texts cannot be restored");
    assert.equal(lastPassed(name)?.text, this.passed);
    assert.deepEqual(texts, [...new Set(texts)]);
    assert.ok(all.every(({ time }, i) => i === 0 || time <= all[i - 1].time), "the newest text must come first");
    assert.deepEqual(texts.filter(text => ![...this.runs, ...this.replaced].includes(text)), [], "these texts were neither run nor replaced");
    assert.ok(texts.length <= 63 && localStorage.size <= 95, "the list must not grow without bound");
  }
}

const navigation = ["visit", "visit", "openLink", "newTab", "switchTab", "switchTab", "storageEvent"];
const editing = ["type", "type", "type", "typeAndRun", "typeAndRun", "typeAndRun", "run", "reset", "restore"];

for (let seed = 0; seed < Number(process.env.SEQUENCES ?? 6); seed++) {
  test(`random sequence ${seed}`, () => {
    const learner = new Learner(generator(seed));
    for (let step = 0; step < 300; step++) {
      const action = learner.pick([...navigation, ...editing]);
      const before = [...localStorage];
      learner[action]();
      if (navigation.includes(action)) assert.deepEqual([...localStorage], before, `${action} has stored something`);
      learner.check();
    }
    assert.ok(learner.runs.length > 30 && learner.replaced.length > 30, "the sequence must reach both limits");
  });
}

test("typing keeps no text in between, even across a reload", () => {
  new Work(lock).edit("a");
  const reloaded = new Work(lock);
  reloaded.edit("ab");
  reloaded.edit("abc");
  assert.deepEqual(listed(), []);
});

test("runs push out neither replaced texts nor the last pass", () => {
  const work = new Work(lock);
  work.edit("replaced");
  run("replaced", "failed");
  work.replace(lock.start);
  run("right", "passed");
  const runs = Array.from({ length: 40 }, (_, i) => `run ${i}`);
  for (const text of runs) {
    work.edit(text);
    run(text, "failed");
  }
  assert.deepEqual(new Set(listed()), new Set([...runs.slice(10), "right", "replaced"]));
  assert.equal(gradeOf(name, "replaced").result, "failed");
});

test("replaced texts push out no run", () => {
  const work = new Work(lock);
  run("run", "failed");
  const drafts = Array.from({ length: 40 }, (_, i) => `draft ${i}`);
  for (const text of drafts) {
    work.edit(text);
    work.replace(lock.start);
  }
  assert.deepEqual(new Set(listed()), new Set([...drafts.slice(10), "run"]));
});

test("grading a text again does not make it the last pass", () => {
  run("first", "passed");
  run("second", "passed");
  saveGrade(name, "first", { result: "passed" });
  assert.deepEqual(listed(), ["second", "first"]);
});

test("two tabs that write at once lose neither text", () => {
  const [one, two] = [new Work(lock), new Work(lock)];
  one.edit("one");
  const unseen = [...localStorage];
  localStorage.clear();
  written.clear();
  two.edit("two");
  for (const [key, value] of unseen) localStorage.set(key, value);
  assert.deepEqual([workOn(lock), ...listed()].sort(), ["one", "two"]);
});

test("a full storage keeps what it has, and the page keeps the rest", () => {
  const work = new Work(lock);
  assert.ok(work.edit("stored"));
  localStorage.isFull = true;
  assert.ok(!work.edit("a"));
  assert.ok(!work.edit("ab"));
  assert.deepEqual([...localStorage.values()], ["stored"]);
  assert.deepEqual([workOn(lock), ...listed()], ["ab", "stored"]);
});

test("a Reset or a cleared editor leaves an exercise begun, but without work", () => {
  const exercise = { lesson: "own-lock" };
  const work = new Work(lock);
  assert.ok(!isBegun(exercise));
  for (const clear of [() => work.edit(""), () => work.replace(lock.start)]) {
    work.edit("mine");
    clear();
    assert.ok(isBegun(exercise));
    assert.equal(firstWork([exercise]), undefined);
  }
});

const answer = (text, result) => JSON.stringify({ text, grade: { result } });
const former = "own-lock.88ec0a1a";

/** What each release has stored, by its commit. */
const releases = {
  "6f4357a9": { work: "draft", list: [], storage: { [`draft.${former}`]: "draft" } },
  "76f5a367": {
    work: "latest",
    list: ["over a link", "other tab", "run", "under a former name"],
    passed: "run",
    storage: {
      [`answer.${name}`]: JSON.stringify({ text: "run", results: ["passed", "passed"] }),
      [`draft.${name}`]: "latest",
      [`draft.${name},files=x`]: "over a link",
      [`draft.${former}`]: "under a former name",
      [`version.${name},17,0.5`]: "other tab",
    },
  },
  "65aca8ade": { work: "reset since", list: ["reset since"], passed: "reset since", storage: { [`answer.${name}`]: answer("reset since", "passed") } },
  "aaca2bbf7 with two tabs": {
    work: "second tab",
    list: ["first tab", "graded", "passed", "replaced", "answer"],
    passed: "passed",
    storage: {
      [`version.${name},1790000000000,0.5`]: "first tab",
      [`version.${name},1790000000001,0.5`]: "second tab",
      [`replaced.${name}`]: "replaced",
      [`graded.${name}`]: answer("graded", "failed"),
      [`passed.${name}`]: answer("passed", "passed"),
      [`draft.${name},answer`]: "answer",
      [`revisited.${name}`]: "0",
      [`address.${name}`]: "0",
    },
  },
  "aaca2bbf7 after a Reset": { list: ["replaced"], storage: { [`replaced.${name}`]: "replaced", [`version.${former},17,0.5`]: "replaced" } },
  "damaged entries": { list: [], storage: { [`graded.${name}`]: "{", [`answer.${name}`]: "[]", [`run.${name},0`]: "null" } },
};

for (const [release, { work, list, passed, storage }] of Object.entries(releases)) {
  test(`the storage of ${release} opens whole`, () => {
    for (const [key, value] of Object.entries(storage)) localStorage.set(`lockstep.${key}`, value);
    for (let visit = 0; visit < 2; visit++) {
      upgradeStorage();
      renameWork([former], name);
      assert.equal(workOn(lock), work);
      assert.deepEqual(new Set(listed()), new Set(list));
      assert.equal(lastPassed(name)?.text, passed);
    }
    assert.deepEqual(localStorage.keys().filter(key => !/^lockstep\.(version|run)\.own-lock\.herd\.star,/.test(key)), []);
  });
}

test("the texts of earlier releases are not limited", () => {
  const drafts = Array.from({ length: 40 }, (_, i) => `draft ${i}`);
  for (const text of drafts) localStorage.set(`lockstep.draft.${name},files=${checksum(text)}`, text);
  upgradeStorage();
  new Work(lock).replace(lock.start);
  assert.deepEqual(new Set(listed()), new Set(drafts));
});

test("each text that the site of aaca2bbf7 has stored in Chromium is the work or in the list", () => {
  const { storage } = JSON.parse(readFileSync(new URL("../../repotest/stored/testdata/aaca2bbf7/browser/work.json", import.meta.url)));
  const texts = [];
  for (const [key, value] of Object.entries(storage)) {
    localStorage.set(key, value);
    const [, kind, lockName] = /^lockstep\.(version|replaced|graded|passed)\.([^,]+\.star)/.exec(key) ?? [];
    if (kind) texts.push({ lockName, ...(["graded", "passed"].includes(kind) ? JSON.parse(value) : { text: value }) });
  }
  upgradeStorage();
  assert.equal(texts.length, 11);
  for (const { lockName, text, grade } of texts) {
    assert.ok([workOn({ name: lockName, starters: [] }), ...listed(lockName)].includes(text), text);
    if (grade) assert.deepEqual(gradeOf(lockName, text), grade);
  }
});

test("a conversion that cannot be stored removes nothing", () => {
  localStorage.set(`lockstep.draft.${name}`, "draft");
  localStorage.set(`lockstep.passed.${name}`, answer("passed", "passed"));
  localStorage.isFull = true;
  upgradeStorage();
  new Work(lock).edit("typed");
  upgradeStorage();
  assert.equal(localStorage.size, 2);
  assert.deepEqual([workOn(lock), ...listed()], ["typed", "draft", "passed"]);
});
