// The command that confirms a run on a real ZooKeeper. It is folded away until the user asks for it.

import { button, html } from "./dom.js";

/**
 * confirm.Offer in Go. A run that cannot be confirmed has only a title and a text.
 * @typedef {{title: string, text: string, link?: string, copy?: string, copied?: string, selected?: string}} Offer
 */

/**
 * Every lesson embeds the style sheets, but they share this script, so the few styles are here.
 * @param {HTMLElement} element
 * @param {Partial<CSSStyleDeclaration>} style
 */
function styled(element, style) {
  Object.assign(element.style, style);
  return element;
}

/**
 * Shows only the start of the link, which can have thousands of characters. A selection includes all of it.
 * @param {string} link
 */
function commandView(link) {
  const clipped = styled(html("span", {}, link), {
    display: "inline-block",
    maxWidth: "14ch",
    overflow: "hidden",
    textOverflow: "ellipsis",
    verticalAlign: "bottom",
    whiteSpace: "nowrap",
  });
  return styled(html("code", {}, "lockstep run '", clipped, "' --on real"), { userSelect: "all" });
}

/**
 * @param {HTMLElement} command
 * @param {Offer} offer
 */
function copyControls(command, { copy = "", copied = "", selected = "" }) {
  const status = html("small", { role: "status" });
  const write = async () => {
    try {
      await navigator.clipboard.writeText(command.textContent ?? "");
      status.textContent = copied;
    } catch { // a frame, or a site without HTTPS, has no clipboard
      getSelection()?.selectAllChildren(command);
      status.textContent = selected;
    }
  };
  return [button(copy, write), status];
}

/** @param {Offer | undefined} offer */
export function confirmView(offer) {
  if (!offer) return "";
  const view = html("details", { class: "confirm" }, html("summary", { class: "voice" }, offer.title), html("p", {}, offer.text));
  if (offer.link) {
    const command = commandView(offer.link);
    const row = html("p", {}, command, ...copyControls(command, offer));
    view.append(styled(row, { display: "flex", flexWrap: "wrap", alignItems: "center", gap: ".3rem .6rem", marginBlock: ".3rem" }));
  }
  view.addEventListener("toggle", () => view.scrollIntoView({ block: "nearest" }));
  return styled(view, { fontSize: ".9rem", marginBlock: ".7rem" });
}
