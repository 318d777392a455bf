
// The playground: a reader changes the run or its lock. Whatever comes of it is a run with a link of its own, so the browser's
// Back undoes it, except for a Run in an exercise. Runs are performed by the simulator, in a worker.

const simulator = new lessonUI.Simulator(say);
if (own.link?.startsWith("lesson=")) simulator.warmUp({ ask: "ideas", link: own.link, step: Math.ceil(own.steps.length / 2) });

let navigation = new AbortController(); // cancels the requests of a history entry when the reader leaves it
let dialogRequests = new AbortController();
$("about").addEventListener("close", () => {
  if ($("about").open) return; // for something else already
  dialogRequests.abort();
  dialogRequests = new AbortController();
});
const untilDialogCloses = () => AbortSignal.any([navigation.signal, dialogRequests.signal]);

// ask asks the simulator about the run on the page, for the open dialog.
const ask = question => simulator.ask({ link: run.link, step: place + 1, ...question }, { signal: untilDialogCloses() });

const wrong = e => make("pre", "bad", e.message);

// History entries. Besides its address, an entry can have these in history.state:
//   mode     whether the board is open; see js/workbench.js
//   isEdited whether the learner has changed the work there, so that the editor shows it instead of the address's code
//   closed   set once the editor has been closed: "played" if the player runs its code, and otherwise "unplayed"
//   halted   why the code that was run there has no link, until its editor changes or opens again
//   from     the link and the state of the entry whose verdict has found this run

const remember = (state, fragment) => history.replaceState({ ...history.state, ...state }, "", fragment);
const addressedLink = () => target().link || own.link;

function leaveEntry() {
  clearTimeout(resting); // a pending write would undo the navigation
  navigation.abort();
  navigation = new AbortController();
}

function pushEntry(fragment, state) {
  remember({}, address() || undefined); // Back returns to this step
  leaveEntry();
  history.pushState(state, "", "#" + fragment);
}

// movedState is the state of the entry for a move. The editor still shows the same code there, and does not open over the run.
function movedState(link) {
  const hasSameLock = lessonUI.lockOf(link) === lessonUI.lockOf(addressedLink());
  const { isEdited, closed } = hasSameLock && history.state || {};
  return { mode: "", isEdited, closed };
}

function navigate(fragment, state) {
  pushEntry(fragment, state);
  return visit();
}

const visitAddress = visit;
visit = async () => {
  leaveEntry();
  const { signal } = navigation;
  const playsFinale = finale && (!location.hash || finale.isStale(addressedLink()));
  const opening = playsFinale ? openFinale() : openEntry();
  restoreBoard();
  await opening;
  if (playsFinale && !signal.aborted && !awaited && !bench.mode) playFinale();
};

// openEntry shows the run of the current history entry.
function openEntry() {
  const { link, step } = target();
  if (finale && history.state?.halted) return awaitRun(() => cover(...finale.haltedView(haltReason())));
  const isMove = link.includes(",move=") && link !== own.link && step === undefined; // it opens at its own step, even in the current run
  return isMove ? elsewhere(link) : visitAddress();
}

// openFinale makes the current history entry play the learner's lock.
function openFinale() {
  const { text } = finale;
  remember({ halted: undefined }, location.pathname + location.search);
  return text === undefined ? openEntry() : playLock(own.link, text, link => link && lessonUI.claimLink(link, text));
}

const haltReason = () => history.state.halted.split("\n")[0];

// cover hides the player, whose run is not that of the address.
function cover(...inside) {
  overview?.close();
  document.body.classList.add("awaiting");
  fill($("why"), ...inside);
}

// awaitRun keeps the player and the address as they are, while load gets the run and shows it. The board does not wait for that.
async function awaitRun(load) {
  const { signal } = navigation;
  setAwaited(true);
  keptSteps.length = 0; // they were meant for another run
  playback.setPlaying(false);
  describe();
  const patience = setTimeout(() => awaited && !signal.aborted && cover(make("p", "faint", say("loading"))), 300);
  try {
    await load({ signal, isBackground: () => Boolean(bench.mode) });
    if (!signal.aborted && !bench.mode) takeKeptSteps();
  } catch (e) {
    const choices = make("p", "choices", button(say("link.retry"), () => awaitRun(load)), link("#" + own.link, say("link.leave")));
    if (!signal.aborted) cover(wrong(new Error(say("link.failed", { why: e.message }))), choices);
  } finally {
    clearTimeout(patience);
  }
}

// playLock replaces the lock of a link, puts the new link into the address, and opens that run. Code that halts the run has no link.
const playLock = (base, text, onLink) => awaitRun(async options => {
  const linked = simulator.ask({ ask: "lock", link: base, text }, options).then(({ link, halted }) => {
    onLink(link);
    remember(link ? {} : { halted, isEdited: true }, link && "#" + link);
  });
  linking = linked.catch(() => {});
  await linked;
  return openEntry();
});

elsewhere = (link, step) => awaitRun(async options => {
  const next = await simulator.ask({ ask: "open", link }, options);
  next.link ||= link;
  const shared = opensEditor(own) && link.startsWith("scenario=") && own.link.startsWith("lesson="); // a counterexample from another tab
  next.origin = history.state?.from ?? (shared ? { link: own.link, state: { mode: "editor" } } : undefined);
  if (!next.text && next.title === own.title) next.text = own.text;
  show(next);
  arrive(step ?? next.step);
  if (history.state?.mode === undefined) restoreBoard();
});

function returnToVerdict(mode = run.origin.state.mode) {
  navigate(run.origin.link, { ...run.origin.state, mode });
}

// changes are what makes the run another one than the page's.
function changes() {
  if (run.origin) {
    const back = link("#" + run.origin.link, say("board.back"));
    back.onclick = e => { e.preventDefault(); returnToVerdict(); };
    return [make("span", "note", say("board.run")), " ", back];
  }
  const before = own.link.split(",");
  const settings = run.link.split(",").filter(p => !before.includes(p) && /^(set|seed|lock)=/.test(p));
  const made = settings.map(p => {
    const [key, value] = [p.slice(0, p.indexOf("=")), decodeURIComponent(p.slice(p.indexOf("=") + 1).replaceAll("+", " "))];
    return { set: value, seed: say("changed.seed", { seed: value }), lock: run.edited ? say("changed.lock") : "lock=" + value }[key];
  });
  const moves = lessonUI.latestMoves(run);
  const header = (to, label) => [make("span", "note", [...made, ...moves].join(" · ") || say("changed.other")), " ", link("#" + to, say(label))];
  const undoLabel = to => to.startsWith("lesson=") ? "changed.lesson" : "changed.undo";
  const original = lessonUI.originalLink(run.link, own.link);
  const hasOtherLock = !run.edited && settings.some(p => p.startsWith("lock=")); // without its moves, such a run is still not the lesson
  if (hasOtherLock) return header(original, undoLabel(original));
  if (moves.length) return header(lessonUI.scriptedLink(run), undoLabel(run.link));
  if (finale && run.edited && made.length === 1) return []; // the finale has no original but the learner's lock
  return showsOriginal() || own.others?.includes(run) ? [] : header(original, "changed.undo");
}

// What if

function values(all) {
  const form = make("form", "values", make("p", "faint", say("whatif.params")), ...all.map(v => {
    const field = make(v.choices ? "select" : "input");
    if (v.choices) field.append(...v.choices.map(c => make("option", "", c)));
    field.value = v.value;
    field.name = v.name;
    return make("label", "", make("b", "", v.name), field, make("span", "faint", v.about));
  }), run.warning && make("p", "note", run.warning), make("button", "primary", say("run")));
  form.onsubmit = async e => {
    e.preventDefault();
    try {
      const { link } = await ask({ ask: "set", values: Object.fromEntries(new FormData(form)) });
      menu.choose(link + ",step=1");
    } catch (e) {
      form.querySelector(".bad")?.remove();
      form.append(wrong(e));
      form.lastChild.scrollIntoView({ block: "nearest" });
    }
  };
  return form;
}

awaitsMove = () => !awaited && Boolean(run.rest) && place === card - 1;
lastPlace = () => run.rest ? card - 1 : card;

const menu = new lessonUI.MoveMenu(say, {
  dialog,
  awaitsMove: () => awaitsMove() && !document.body.matches(".editing"),
  options: target => ask({ ask: "ideas", node: target?.node, step: pictured() + 1 }),
  preview: async text => (await ask({ ask: "preview", text, step: pictured() + 1 })).outcome,
  setup: values,
  open(link) {
    if (!link) return run.rest ? finishRun() : go(card);
    return navigate(link, movedState(link));
  },
});
idleView = text => menu.idleView(text);
keyActions.last = () => run.rest ? menu.choose("") : go(card);

/** Plays a driven run out, and shows its summary. */
async function finishRun() {
  playback.setPlaying(false);
  const { signal } = navigation;
  try {
    const next = await simulator.ask({ ask: "finish", link: run.link }, { signal, onProgress: events => say("finish.events", { events }) });
    pushEntry(next.link, movedState(next.link));
    show({ text: run.text, ...next });
    describe();
    go(card);
  } catch (e) {
    if (!lessonUI.isCanceled(e)) go(place, [make("p", "bad", say("finish.failed", { why: e.message }))]);
  }
}

// The board

const starter = JSON.parse(document.body.dataset.starter);
const isOfOwnScenario = link => link.split(",")[0] === own.link.split(",")[0];
const hasEdit = link => link !== own.link && link.includes(",files=");

const finale = isFinale() ? new lessonUI.Finale(finaleExercises(), own.link, say) : undefined;

const isExercise = () => Boolean(finale || opensEditor(own) && isOfOwnScenario(addressedLink()));

const bench = new lessonUI.Workbench(say, {
  simulator, finale, dialog, untilDialogCloses, setMode,
  link: addressedLink,
  isExercise,
  isEdited: () => Boolean(history.state?.isEdited),
  onEdit() {
    const { isEdited, halted } = history.state;
    if (!isEdited || halted) remember({ isEdited: true, halted: undefined }); // browsers limit how often a page may write its history
  },
  starter: () => starter && isOfOwnScenario(addressedLink()) ? { exercise: own.exercise, source: starter, hasCode: hasEdit(addressedLink()) } : undefined,
  showRun({ base, text, isRepeated, isEdited, onLink }) {
    if (isRepeated && !awaited) return;
    if (isRepeated || isExercise() || history.state.halted) {
      leaveEntry();
      remember({ isEdited, halted: undefined }, "#" + base);
    } else {
      remember({ isEdited: false }); // Back shows the code of the run that is left
      pushEntry(base, { mode: "editor", isEdited });
    }
    playLock(base, text, onLink);
  },
  play({ link, showsLesson }, step) {
    const { isEdited } = history.state;
    const state = showsLesson && !finale ? { isEdited, closed: "played" } : { from: { link: addressedLink(), state: history.state } };
    navigate(link + ",step=" + step, { ...state, mode: "" });
  },
  onVerdict: describe,
  actions: { help: () => about(undefined, "page-board"), copy },
});
$("now").after(bench.board.element);

// setMode opens or closes the board, and has the history entry remember that.
function setMode(mode) {
  remember({ mode });
  if (mode === "editor" && !finale) remember({ halted: undefined }); // the work may have changed since
  if (!mode && bench.editor) remember({ closed: bench.isUnplayed ? "unplayed" : "played" });
  bench.open(mode);
  playback.setPlaying(false);
  describe();
  if (mode) return;
  if (finale && (awaited || finale.isStale(addressedLink()))) visit();
  else go(place, news);
  $("why").focus({ preventScroll: true });
}

const opensEditor = of => of.exercise && (of.exercise.blank || new URLSearchParams(location.search).has("exercise"));

// restoreBoard opens or closes the board for a history entry that has just been entered, or whose run has just arrived.
function restoreBoard() {
  const link = addressedLink();
  const isAnswer = link.startsWith("lesson=") && isOfOwnScenario(link) && hasEdit(link);
  const startsInEditor = awaited ? isAnswer && opensEditor(own) : opensEditor(run) && !run.origin;
  const mode = history.state?.mode ?? (startsInEditor ? "editor" : "");
  if (mode) return setMode(mode);
  if (!bench.mode) return;
  bench.open("");
  describe();
  go(place, news);
  $("why").focus({ preventScroll: true });
}

const edit = () => run.origin && !awaited ? returnToVerdict("editor") : setMode("editor");

// verify checks the run's lock. Only an edited lock has the same lines in the editor as in the verdict.
const verify = () => run.origin ? returnToVerdict() : setMode(run.edited ? "editor" : "listing");

const verdictOfRun = () => bench.verdictOfRun;

// describe says in the header what the run is, and leads back to its verdict or its editor.
function describe() {
  const hasLeftEditor = !bench.mode && (history.state?.closed || opensEditor(own));
  const toEditor = hasLeftEditor && !run.origin ? [button(say("work.open"), edit)] : [];
  if (awaited) return fill(changed, ...toEditor);
  const verdict = verdictOfRun();
  fill(changed, ...changes(), ...(verdict ? [button([lessonUI.verdictSign(verdict), " " + say("board.open")], verify)] : []), ...toEditor);
}

// otherLockNotice says at every step if the player does not run the code that the editor has shown.
function otherLockNotice() {
  const { closed, halted } = history.state ?? {};
  if (finale) return [];
  if (halted) return [make("p", "bad other-lock", say("work.halted", { why: haltReason() }))];
  return closed === "unplayed" ? [make("p", "note other-lock", say("work.unplayed"))] : [];
}

const plainWhy = why;
why = i => [...otherLockNotice(), ...plainWhy(i)];

const plainArrive = arrive;
arrive = (...where) => {
  describe();
  plainArrive(...where);
};

const listing = code;
code = i => {
  listing(i);
  if (run.code) $("code").firstChild.after(make("p", "choices", button(say("edit"), edit), button(say("check"), verify)));
};

// task asks the reader to mend the lock, as the lesson does.
function task() {
  return make("div", "task", ...lessonUI.taskView(verdictOfRun()?.guide.exercise ?? run.exercise, say, () => bench.showSolution(), button(say("fix"), edit)));
}

if (finale) {
  startFinale = () => {}; // visit does
  finaleLock = () => finale.lockView(run.link);
  finaleGrade = () => finale.gradeView(run.link, simulator, navigation.signal);
  finaleCode = () => finale.codeView(run.link);
}

// The work may have changed since Back last showed this page.
addEventListener("pageshow", e => e.persisted && (finale || bench.mode) && visit());

// A translation opens in a new history entry, so its address must not have code that the learner has typed over.
const isTypedOver = () => hasEdit(addressedLink()) && (bench.editor ? bench.isUnplayed : history.state?.closed === "unplayed");
for (const a of document.querySelectorAll("a[hreflang]")) a.onclick = a.onpointerdown = () => { a.hash = isTypedOver() ? "" : address(); };

opens = to => own.home || to.startsWith("#");

const ended = ending;
ending = () => {
  if (isFinale()) return ended();
  const [title, ...rest] = ended();
  return [title, ...(run.edited ? [make("p", "choices", button(say("board.open"), verify))] : []), ...rest, ...(run.exercise && !verdictOfRun()?.solved && !(courseItem?.guided && courseItem.kind === "watch") ? [task()] : [])];
};

const changed = make("p");
changed.id = "changed";
$("chapter").parentNode.querySelector("h1").after(changed);
const openMenu = target => awaited || menu.open(target);
const whatIf = button(say("whatif"), () => openMenu());
whatIf.id = "whatif";
$("link").before(whatIf);
stage.onPick(openMenu);
Object.assign(keyActions, { "what-if": () => menu.open(), edit, verify });
if (own.link && !own.link.startsWith("lesson=")) recipe(); // a lock alone is there to be read, and changed
