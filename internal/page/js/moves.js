// The content of the menu of moves. It has a tab for what can happen next, one for each client and server, one for the
// order of events and one for the set-up. The tabs always keep that order.

import { button, html } from "./dom.js";
import { actionOf, keysOf, legendOf } from "./keys.js";

/**
 * A node, or its network link. Message deliveries and timers have no node.
 * @typedef {{node?: string, link?: boolean}} Target
 */

/**
 * simulator.option, simulator.optionGroup and simulator.optionsResponse in Go.
 * @typedef {{text: string, then: string, link: string, key?: string, mends?: boolean, fault?: string}} Move
 * @typedef {Target & {about: string, key?: string, ideas: Move[]}} Group
 * @typedef {object} Options
 * @property {Move[]} [acts]
 * @property {Group[] | null} groups
 * @property {string[]} [clients]
 * @property {string[]} [servers]
 * @property {unknown[] | null} values
 * @property {string[]} generalKeys
 */

/**
 * @typedef {object} Tab
 * @property {string} label
 * @property {Move[]} moves
 * @property {string} [node]
 * @property {string} [key] selects the tab
 * @property {Node | string} [about] precedes the moves
 */

/**
 * @typedef {object} Actions
 * @property {(link: string) => void} choose opens the run of a move, or finishes the current run if link is empty
 * @property {(move: string) => Promise<string>} preview describes what follows a move
 * @property {(values: unknown[]) => HTMLElement} setup returns the form for the parameters
 */

const keyScreen = "page-moves";

/** @type {(list: unknown[], index: number) => number} */
const wrap = (list, index) => (index + list.length) % list.length;

export class MovePicker {
  #list = html("div", { class: "ideas", "aria-live": "polite" });
  #say;
  #actions;

  /** The keys of the moves that concern no running client, and so work on every tab. */
  #generalKeys;

  /** @type {Tab[]} the most relevant first */
  #tabs = [];

  /** @type {Tab[]} in the order of their buttons; a client that is not running has one without moves */
  #row;

  /** @type {Tab | undefined} */
  #selected;

  /** @type {Tab | undefined} */
  #next;

  /** @type {HTMLElement[]} one for each tab of the row */
  #buttons;

  /** The position of the move that has the focus at first. */
  #first = 0;

  /**
   * @param {Options} options
   * @param {Target | undefined} target selected at first; the default is the first tab
   * @param {import("./dom.js").Say} say
   * @param {Actions} actions
   */
  constructor({ acts, groups, clients = [], servers = [], values, generalKeys }, target, say, actions) {
    this.#say = say;
    this.#actions = actions;
    this.#generalKeys = generalKeys;
    if (acts) {
      this.#next = { label: say("moves.next"), moves: acts };
      this.#tabs.push(this.#next);
    }
    for (const group of groups ?? []) this.#addGroup(group, target);
    if (values) this.#tabs.push({ label: say("moves.setup"), key: keysOf(keyScreen, "setup")[0], about: actions.setup(values), moves: [] });

    const tabOf = (/** @type {string} */ node) => this.#tabs.find(tab => tab.node === node) ?? { label: node, node, moves: [] };
    const left = [...(this.#next ? [this.#next] : []), ...clients.map(tabOf)];
    const right = [...servers.map(tabOf), ...this.#tabs.filter(tab => !tab.node && tab !== this.#next)];
    this.#row = [...left, ...right];
    this.#buttons = this.#row.map(tab => this.#tabButton(tab));
    this.#buttons[left.length]?.classList.add("at-end");
    const tabs = html("div", { class: "targets", role: "group", "aria-label": say("moves.tabs") }, ...this.#buttons);
    this.element = html("div", { class: "picker" }, tabs, this.#list, html("p", { class: "faint keys" }, legendOf(keyScreen)));

    const first = this.#tabs.find(tab => !target || tab.node === target.node);
    if (first) this.#select(first);
    else this.#list.append(target?.node ? say("fault.unavailable", { node: target.node }) : say("fault.none"));
  }

  /**
   * Adds a group to the tab of its node, which the node shares with its link.
   * @param {Group} group
   * @param {Target | undefined} target
   */
  #addGroup({ node, link, key, about, ideas }, target) {
    let tab = this.#tabs.find(other => node && other.node === node);
    if (!tab) {
      tab = { label: node ?? this.#say("fault.order"), node, key, about: html("p", {}, about), moves: [] };
      this.#tabs.push(tab);
    }
    if (link && target?.link && target.node === node) this.#first = tab.moves.length;
    tab.moves.push(...ideas);
  }

  /** @param {Tab} tab */
  #tabButton(tab) {
    const element = button(tab.label, () => this.#select(tab), tab.key ? { "aria-keyshortcuts": tab.key } : {});
    element.toggleAttribute("disabled", !this.#tabs.includes(tab));
    // The key of a client such as c2 is evident from its name.
    const needsKeyLabel = tab.key && /\d/.test(tab.key) && tab.label !== `c${tab.key}`;
    if (needsKeyLabel) element.prepend(html("kbd", { "aria-hidden": "true" }, tab.key ?? ""));
    return element;
  }

  /** @param {Tab} tab */
  #select(tab) {
    this.#selected = tab;
    this.#buttons.forEach((element, i) => (element.ariaPressed = String(this.#row[i] === tab)));
    const ownsKey = (/** @type {Move} */ move) => tab.moves.find(other => other.key === move.key) === move;
    this.#list.replaceChildren(tab.about ?? "", ...tab.moves.map(move => this.#item(move, ownsKey(move) ? move.key : undefined)));
    this.#list.scrollTop = 0;
  }

  /**
   * @param {Move} move
   * @param {string} key
   */
  #item({ text, then, link, mends, fault }, key = "") {
    const label = [html("kbd", { "aria-hidden": "true" }, key), html("b", {}, text), " ", html("span", { class: "faint" }, then)];
    const anchor = html("a", { href: link ? `#${link}` : location.href, class: mends ? "mend" : "" }, ...label);
    if (key) anchor.ariaKeyShortcuts = key;
    anchor.addEventListener("click", event => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return; // the browser opens the run in another tab
      event.preventDefault();
      this.#actions.choose(link);
    });
    return html("div", { class: "move" }, anchor, fault ? this.#outcome(fault) : "");
  }

  /**
   * Returns a disclosure that stays closed until the user has had a chance to predict the outcome.
   * @param {string} move
   */
  #outcome(move) {
    const text = html("p", { class: "note" }, this.#say("running"));
    const details = html("details", {}, html("summary", { class: "faint" }, this.#say("fault.outcome")), text);
    const load = async () => {
      text.textContent = await this.#actions.preview(move).catch(error => error.message);
      text.scrollIntoView({ block: "nearest" });
    };
    details.addEventListener("toggle", load, { once: true });
    return details;
  }

  get #anchors() {
    return [...this.#list.querySelectorAll("a")];
  }

  /** Focuses a move of the selected tab or, if it has none, the tab. */
  focus(index = this.#first) {
    const tabButton = this.#buttons.find(element => element.ariaPressed === "true") ?? this.#buttons[0];
    tabButton?.scrollIntoView({ block: "nearest", inline: "nearest" });
    (this.#anchors[index] ?? tabButton)?.focus();
  }

  /**
   * Handles a key, and reports whether it has done anything.
   * @param {string} key
   */
  press(key) {
    const focused = this.#anchors.findIndex(anchor => anchor.parentElement?.contains(document.activeElement));
    const action = actionOf(keyScreen, key);
    const enabled = this.#row.filter(tab => this.#tabs.includes(tab));
    switch (action) {
      case "down":
        this.focus(wrap(this.#anchors, focused + 1));
        return true;
      case "up":
        this.focus(wrap(this.#anchors, Math.max(focused, 0) - 1));
        return true;
      case "next":
        return this.#cycle(enabled, 1);
      case "previous":
        return this.#cycle(enabled, -1);
      case "server":
        return this.#cycle(this.#tabs.filter(tab => tab.key === keysOf(keyScreen, action)[0]), 1);
    }
    const move = action === "proceed" ? this.#selected?.moves[this.#anchors.findIndex(a => a === document.activeElement)] : this.#moveFor(key);
    if (!move) return this.#cycle(this.#tabs.filter(tab => tab.key === key), 1);
    this.#actions.choose(move.link);
    return true;
  }

  /**
   * Selects the neighbor of the selected tab among some tabs, or the first of them. It reports whether there are any.
   * @param {Tab[]} tabs
   * @param {1 | -1} direction
   */
  #cycle(tabs, direction) {
    if (tabs.length === 0) return false;
    const index = tabs.findIndex(tab => tab === this.#selected);
    this.#select(tabs[index < 0 ? 0 : wrap(tabs, index + direction)]);
    this.focus(0);
    return true;
  }

  /**
   * Returns the move that a letter makes. Once the user has chosen a node, a letter never makes another node's move.
   * Until then, it applies to the most relevant node that allows it.
   * @param {string} key
   */
  #moveFor(key) {
    let tabs = [this.#selected];
    if (this.#selected === this.#next) tabs = this.#tabs;
    else if (this.#generalKeys.includes(key)) tabs = [this.#next];
    return tabs.flatMap(tab => tab?.moves ?? []).find(move => move.key === key);
  }
}
