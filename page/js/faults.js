// The fault picker: choose a client, server or link, and then one of its faults.

import { html } from "./dom.js";

/**
 * A node, or its network link. Message deliveries and timers have no node.
 * @typedef {{node?: string, link?: boolean}} Target
 */

/**
 * simulator.idea and simulator.group in Go.
 * @typedef {{text: string, then: string, link: string, mends?: boolean, fault?: string}} Idea
 * @typedef {Target & {about: string, ideas: Idea[]}} Group
 */

/**
 * @param {Group[]} groups
 * @param {Target | undefined} target selected at first; the default is the first group
 * @param {import("./dom.js").Say} say
 * @param {() => void} onChoose called before the browser follows a fault's link
 * @param {(fault: string) => Promise<string>} preview describes what follows a fault
 */
export function faultPicker(groups, target, say, onChoose, preview) {
  const list = html("div", { class: "ideas", "aria-live": "polite" });

  /** @param {Idea} idea */
  function item({ text, then, link, mends, fault }) {
    const anchor = html("a", { href: `#${link}`, class: mends ? "mend" : "" }, html("b", {}, text), " ", html("span", { class: "faint" }, then));
    anchor.addEventListener("click", onChoose);
    return fault ? html("div", { class: "fault" }, anchor, outcome(fault)) : anchor;
  }

  /**
   * Returns a disclosure that stays closed until the user has had a chance to predict the outcome.
   * @param {string} fault
   */
  function outcome(fault) {
    const text = html("p", { class: "note" }, say("running"));
    const details = html("details", {}, html("summary", { class: "faint" }, say("fault.outcome")), text);
    const load = async () => (text.textContent = await preview(fault).catch(error => error.message));
    details.addEventListener("toggle", load, { once: true });
    return details;
  }

  /** @param {Group} group */
  function select(group) {
    buttons.forEach((button, i) => (button.ariaPressed = String(groups[i] === group)));
    list.replaceChildren(html("p", {}, group.about), ...group.ideas.map(item));
  }

  const buttons = groups.map(group => {
    const { node, link } = group;
    const button = html("button", {}, node && link ? say("fault.link", { node }) : (node ?? say("fault.order")));
    button.addEventListener("click", () => select(group));
    return button;
  });

  const candidates = groups.filter(group => !target || group.node === target.node);
  const first = candidates.find(group => Boolean(group.link) === Boolean(target?.link)) ?? candidates[0];
  if (first) select(first);
  else list.append(target?.node ? say("fault.unavailable", { node: target.node }) : say("fault.none"));
  return html("div", {}, html("div", { class: "targets", role: "group", "aria-label": say("fault.target") }, ...buttons), list);
}
