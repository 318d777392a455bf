// Runs the simulator in a web worker. The page must have the JSON elements #simulator and #translation.

import { BusyNotice } from "./busy.js";
import { byId, html } from "./dom.js";
import { savesData } from "./prefetch.js";

/** @import { Say } from "./dom.js" */

/**
 * Returns the JSON value in an element. A string there names a script that passes the value to a global callback.
 * @param {string} id
 * @param {string} callback
 * @param {Say} say
 * @param {EventTarget} retries dispatches "retry" to request the script again, if it has not arrived
 * @returns {Promise<any>}
 */
function loadResource(id, callback, say, retries) {
  const value = JSON.parse(byId(id).textContent ?? "");
  if (typeof value !== "string") return Promise.resolve(value);
  const settled = new AbortController();
  return new Promise((resolve, reject) => {
    Object.assign(self, { [callback]: resolve });
    let retry = 0;
    /** @param {() => void} onError */
    const load = onError => {
      const ownRetry = retry;
      // The browser would join a request for the same address to the one that has stalled.
      const script = html("script", { src: retry > 0 ? `${value}?retry=${retry}` : value });
      script.addEventListener("error", () => ownRetry === retry && onError());
      script.addEventListener("load", () => reject(new Error(say("simulator.damaged", { file: value })))); // it has not called back
      document.head.append(script);
    };
    const failure = location.protocol === "file:" ? say("simulator.missing", { file: value }) : say("simulator.unreachable");
    // Try twice, because in a private window Chromium can fail a download while the same file is being prefetched.
    const download = () => load(() => load(() => reject(new Error(failure))));
    retries.addEventListener("retry", () => {
      retry++;
      download();
    }, { signal: settled.signal });
    download();
  }).finally(() => settled.abort());
}

/**
 * @typedef {object} Options
 * @property {AbortSignal} [signal] says that nobody needs the response any more
 * @property {() => boolean} [isBackground] reports whether the user is not waiting for the response now. Such a request gives way
 *   to all others, and is repeated afterwards.
 * @property {(count: number) => string | void} [onProgress] receives the stages that an answer has passed, or the events of a run that
 *   is played out. It can return a text for the user.
 */

/** @typedef {Options & {message: string, progress?: string, resolve: (text: string) => void, reject: (error: unknown) => void}} Job */

/**
 * The worker reads no message while it works, so only a restart interrupts it. That loses its caches, so a request that is in the
 * way first gets this many milliseconds to finish.
 */
const grace = 300;

/** The milliseconds between two checks of a running request. */
const checkInterval = 100;

/** The milliseconds before a warm-up. They leave a page time to draw itself, and spare one that the user only passes through. */
const warmUpDelay = 500;

/** @typedef {{ask: string} & Record<string, unknown>} SimulatorRequest simulator.Request in Go */

/**
 * Reports whether a request has failed because it was canceled, by the user or through its signal.
 * @param {unknown} error
 */
export const isCanceled = error => error instanceof DOMException && error.name === "AbortError";

/** A client of simulator.Simulator in Go. It starts the worker on first use, and again after a failure or an interruption. */
export class Simulator {
  /** @type {Job[]} the requests that are still needed, oldest first */
  #jobs = [];

  /** @type {{job: Job, since: number} | undefined} */
  #running;

  /** @type {Worker | undefined} set once it is ready */
  #worker;

  #isStarting = false;

  /** @type {{code: string, program: string | WebAssembly.Module, translation: unknown} | undefined} what a worker needs */
  #resources;

  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** Whether the user has canceled the last wait. A download may have stalled, so the next request repeats it. */
  #wasCanceled = false;

  /** The first request that is needed makes a warm-up needless. */
  #warmUp = new AbortController();

  #retries = new EventTarget();
  #notice;
  #say;

  /** @param {Say} say */
  constructor(say) {
    this.#say = say;
    this.#notice = new BusyNotice(say, () => this.#cancel());
  }

  #cancel() {
    this.#wasCanceled ||= this.#awaited.length > 0;
    this.#fail(this.#awaited, new DOMException(this.#say("simulator.canceled"), "AbortError"));
  }

  /**
   * Starts the worker while the user reads, and has it answer a typical request, because a browser compiles each function at its
   * first call. A phone or a tablet is spared the memory and the battery that this takes.
   * @param {SimulatorRequest} request
   */
  warmUp(request) {
    if (savesData() || matchMedia("(pointer: coarse)").matches) return;
    const { signal } = this.#warmUp;
    if (document.hidden) {
      document.addEventListener("visibilitychange", () => this.warmUp(request), { once: true, signal });
      return;
    }
    const ignoreFailure = () => {}; // a request that is needed starts again, and reports its own
    setTimeout(() => this.#enqueue(request, { signal, isBackground: () => true }).catch(ignoreFailure), warmUpDelay);
  }

  /**
   * Sends a request and returns its response. A response that reports an error is thrown.
   * @param {SimulatorRequest} request
   * @param {Options} options
   * @returns {Promise<any>}
   */
  ask(request, options = {}) {
    this.#warmUp.abort();
    return this.#enqueue(request, options);
  }

  /**
   * @param {SimulatorRequest} request
   * @param {Options} options
   */
  async #enqueue(request, options) {
    const { signal } = options;
    signal?.throwIfAborted();
    if (this.#wasCanceled) this.#retries.dispatchEvent(new Event("retry"));
    this.#wasCanceled = false;
    const settled = new AbortController();
    const text = await new Promise((resolve, reject) => {
      const job = { ...options, message: JSON.stringify(request), resolve, reject };
      this.#jobs.push(job);
      signal?.addEventListener("abort", () => this.#fail([job], signal.reason), { signal: settled.signal });
      queueMicrotask(() => this.#update()); // after the caller's other requests, which may be more urgent
    }).finally(() => settled.abort());
    signal?.throwIfAborted();
    const response = JSON.parse(text);
    if (response.error) throw new Error(response.error);
    return response;
  }

  /** The requests that the user is waiting for. */
  get #awaited() {
    return this.#jobs.filter(job => !job.isBackground?.());
  }

  /** Interrupts a request that is in the way, sends the next one, and tells the user of a long wait. */
  #update() {
    const awaited = this.#awaited;
    const urgent = awaited.length > 0 ? awaited : this.#jobs;
    const running = this.#running;
    if (running && !urgent.includes(running.job) && performance.now() - running.since > grace) this.#stop();
    if (!this.#running && urgent.length > 0) this.#send(urgent[0]);
    if (awaited.length > 0) this.#notice.show(awaited[0].progress);
    else this.#notice.hide();
    if (this.#running || urgent.length > 0) this.#updateAfter(checkInterval);
  }

  /** @param {number} milliseconds even with 0, a caller can first follow a response with its next request */
  #updateAfter(milliseconds) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#update(), milliseconds);
  }

  /** @param {Job} job */
  #send(job) {
    if (this.#worker) {
      this.#running = { job, since: performance.now() };
      this.#worker.postMessage(job.message);
    } else if (!this.#isStarting) {
      this.#isStarting = true;
      this.#start().catch(error => this.#crash(error));
    }
  }

  async #start() {
    if (!this.#resources) {
      const [[code, program], translation] = await Promise.all([
        loadResource("simulator", "loaded", this.#say, this.#retries),
        loadResource("translation", "translated", this.#say, this.#retries),
      ]);
      this.#resources = { code: URL.createObjectURL(new Blob([code], { type: "text/javascript" })), program, translation };
    }
    const resources = this.#resources;
    const worker = new Worker(resources.code);
    worker.onmessage = ({ data }) => {
      if (data instanceof WebAssembly.Module) resources.program = data; // the next worker need not unpack and compile it
      else if (worker === this.#worker) this.#receive(data);
      else if (data === "ready") this.#accept(worker);
    };
    worker.onerror = ({ message = this.#say("simulator.refused") }) => {
      worker.terminate();
      this.#crash(new Error(this.#say("simulator.stopped", { why: message })));
    };
    worker.postMessage([resources.program, resources.translation]);
  }

  /** @param {Worker} worker has just become ready */
  #accept(worker) {
    this.#worker = worker;
    this.#isStarting = false;
    this.#update();
  }

  /** @param {string | number} data the response to the running request, or its progress */
  #receive(data) {
    const job = this.#running?.job;
    if (!job) return;
    if (typeof data === "number") {
      if (this.#jobs.includes(job)) job.progress = job.onProgress?.(data) ?? undefined;
      return;
    }
    this.#running = undefined;
    this.#jobs = this.#jobs.filter(other => other !== job);
    job.resolve(data);
    this.#updateAfter(0);
  }

  #stop() {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#running = undefined;
  }

  /** @param {unknown} error why the worker has stopped, or has not started */
  #crash(error) {
    const failed = this.#running ? [this.#running.job] : this.#jobs;
    this.#isStarting = false;
    this.#stop();
    this.#fail(failed, error);
  }

  /**
   * @param {Job[]} jobs
   * @param {unknown} error
   */
  #fail(jobs, error) {
    this.#jobs = this.#jobs.filter(job => !jobs.includes(job));
    for (const job of jobs) job.reject(error);
    this.#updateAfter(0);
  }
}
