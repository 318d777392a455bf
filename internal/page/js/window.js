// What the style sheets and the scripts must agree on about the window.

const root = document.documentElement;

// A media query cannot tell a page in a frame from one in a short window.
root.classList.toggle("embedded", self !== top);

/** Reports whether the page has the layout for a small window. See style.go. */
export const isCompact = () => getComputedStyle(root).getPropertyValue("--compact") !== "";
