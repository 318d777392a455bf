// Helpers that build elements from data. Strings always become text nodes, never markup.

/** @typedef {Record<string, string | number>} Attributes */

/**
 * Looks up a message and fills in its placeholders.
 * @typedef {(key: string, values?: Attributes) => string} Say
 */

/** @type {(messages: Record<string, string>) => Say} */
export const formatter = messages => (key, values = {}) => messages[key].replace(/{(\w+)}/g, (_, name) => String(values[name]));

/**
 * @template {Element} T
 * @param {T} element
 * @param {Attributes} attributes
 * @param {(Node | string)[]} children
 */
function populate(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

/** @type {(tag: string, attributes: Attributes, ...children: (Node | string)[]) => HTMLElement} */
export const html = (tag, attributes, ...children) => populate(document.createElement(tag), attributes, children);

/** @type {(tag: string, attributes: Attributes, ...children: (Node | string)[]) => SVGElement} */
export const svg = (tag, attributes, ...children) =>
  populate(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/**
 * @param {string} label
 * @param {() => void} action
 * @param {Attributes} attributes
 */
export function button(label, action, attributes = {}) {
  const element = html("button", attributes, label);
  element.addEventListener("click", () => action());
  return element;
}

/**
 * Returns an element that the page is required to have.
 * @param {string} id
 */
export function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`missing element #${id}`);
  return element;
}

export const reducedMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;
