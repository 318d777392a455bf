// The cost of one release, as large figures with bars.

import { html } from "./dom.js";

/**
 * scene.Cost in Go.
 * @typedef {{notifications: number, requests: number}} Cost
 */

/**
 * @param {Cost} cost
 * @param {Cost[]} compared the costs that share the scale of the bars
 * @param {import("./dom.js").Say} say
 */
export function costView(cost, compared, say) {
  const longest = Math.max(...compared.flatMap(({ notifications, requests }) => [notifications, requests]));

  /** @type {(label: string, count: number) => HTMLElement} */
  const row = (label, count) => {
    const bar = html("i", {});
    bar.style.width = `${(100 * count) / longest}%`;
    return html("p", {}, html("span", {}, label), " ", html("b", {}, String(count)), bar);
  };

  return [
    html("small", {}, say("index.cost")),
    row(say("index.cost.wakeups"), cost.notifications),
    row(say("index.cost.requests"), cost.requests),
  ];
}
