// Firefox gives each file on disk its own local storage. The pages of a site then use that of one shared page, which they
// open in a hidden frame. disk-frame.js is its script.

import { globals, probeKey } from "./local.js";

/** @import { Disk, FrameStorage } from "./local.js" */
/** @import { Reply, Request } from "./disk-frame.js" */

/** Marks a file's own storage once the shared page has its entries, so that a deleted entry does not come back. */
const adoptedKey = "lockstep.adopted";

/** A frame's first message is sent before the page has loaded, but may be delivered a moment later. */
const deliveryMilliseconds = 2000;

/** @type {Disk} */
const disk = { ready: Promise.resolve() };

const frame = document.createElement("iframe");

/** The shared entries, including the changes that the frame has yet to confirm. */
let entries = new Map();

let unanswered = 0;

/** @param {Request} request */
function send(request) {
  unanswered++;
  frame.contentWindow?.postMessage(request, "*"); // a file has no origin that could be named
}

/** @type {FrameStorage} */
const storage = {
  keys: () => [...entries.keys()],
  getItem: key => entries.get(key) ?? null,
  setItem(key, value) {
    if (disk.failed) throw new Error("the shared storage is unavailable or full");
    if (entries.get(key) === value) return;
    entries.set(key, value);
    send({ set: { [key]: value } });
  },
  removeItem(key) {
    entries.delete(key);
    send({ remove: key });
  },
};

/**
 * Returns the result of a use of this file's own storage, or undefined if the browser forbids it.
 * @template T
 * @param {(own: Storage) => T} use
 */
function withOwn(use) {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}

/** Shares the entries that only this file has. A site without the shared page has left them there. */
function adoptOwnEntries() {
  const own = withOwn(items => ({ ...items })) ?? {};
  if (adoptedKey in own) return;
  for (const [key, value] of Object.entries(own)) {
    if (key.startsWith("lockstep.") && !entries.has(key)) storage.setItem(key, value);
  }
  send({}); // the reply confirms the adoption even if there was nothing to adopt
}

/** @param {Reply} reply */
function update(reply) {
  if (reply.answers) unanswered--;
  if (!reply.entries) disk.failed = true;
  else if (unanswered > 0 || disk.failed) return; // the reply lacks some of this page's changes
  else {
    entries = new Map(Object.entries(reply.entries));
    withOwn(own => own.setItem(adoptedKey, "true"));
  }
  dispatchEvent(new Event("storage"));
}

/** @param {(reply: Reply) => void} receive */
function onReply(receive) {
  addEventListener("message", event => {
    if (event.source === frame.contentWindow) receive(event.data);
  });
}

/**
 * Opens the frame, and returns its entries. It returns null if the frame is missing or has no storage.
 * @returns {Promise<Reply["entries"]>}
 */
function openFrame() {
  return new Promise(resolve => {
    onReply(reply => resolve(reply.entries));
    // Browsers do not report a missing page, but the page around it finishes loading.
    const giveUp = () => setTimeout(resolve, deliveryMilliseconds, null);
    frame.addEventListener("load", giveUp);
    addEventListener("load", giveUp);
    frame.hidden = true;
    frame.src = "storage.html";
    document.head.append(frame);
  });
}

async function connect() {
  const probe = String(Math.random());
  withOwn(own => own.setItem(probeKey, probe));
  const shared = await openFrame();
  withOwn(own => own.removeItem(probeKey));
  if (!shared) {
    disk.failed = true;
    withOwn(own => own.removeItem(adoptedKey)); // a later visit shares what this one stores
    return;
  }
  if (shared[probeKey] === probe) return frame.remove(); // this browser has one storage for all files
  entries = new Map(Object.entries(shared));
  disk.storage = storage;
  onReply(update);
  adoptOwnEntries();
  addEventListener("pageshow", () => send({})); // Back restores a page that has missed the changes of later ones
}

disk.ready = connect();
globals.lockstepDisk = disk;
