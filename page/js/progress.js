// Remembers completed lessons and the chosen learning path in local storage. Sandboxed frames and some privacy settings
// forbid storage; pages then work without progress.

const prefix = "lockstep.completed.";
const pathKey = "lockstep.path";

/** @param {string} lesson */
export function markCompleted(lesson) {
  try {
    localStorage.setItem(prefix + lesson, "true");
  } catch {
    // Storage is unavailable or full.
  }
}

/** @param {string} lesson */
export function isCompleted(lesson) {
  try {
    return localStorage.getItem(prefix + lesson) !== null;
  } catch {
    return false;
  }
}

/** Reports whether the user has completed any lesson. */
export function hasProgress() {
  try {
    return Object.keys(localStorage).some(key => key.startsWith(prefix));
  } catch {
    return false;
  }
}

/** @param {number} path the number of a learning path, or 0 for all lessons */
export function choosePath(path) {
  try {
    localStorage.setItem(pathKey, String(path));
  } catch {
    // Storage is unavailable or full.
  }
}

/** Returns the argument of the last call of choosePath, or 0. */
export function chosenPath() {
  try {
    return Number(localStorage.getItem(pathKey));
  } catch {
    return 0;
  }
}
