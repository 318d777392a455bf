// Remembers completed lessons in local storage. Sandboxed frames and some privacy settings forbid storage;
// pages then work without progress.

const prefix = "lockstep.completed.";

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
