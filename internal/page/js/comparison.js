// Navigation and the final table for a lesson that runs once for each value of a parameter.

import { html } from "./dom.js";

/**
 * facts.Comparison in Go.
 * @typedef {{param: string, values: string[], links: string[], current: number, rows: string[][],
 *   overview?: import("./overview-view.js").Overview}} Comparison
 */

/** @param {number} screen of the overview, counting from 1 */
export const overviewStep = screen => `all-${screen}`;

/** @type {(comparison: Comparison | undefined, step: string | number) => boolean} */
export const isOverviewStep = (comparison, step) => Boolean(comparison?.overview) && /^all-\d+$/.test(String(step));

/**
 * Returns the link of the run that follows the current one, if there is one.
 * @param {Comparison | undefined} comparison
 */
export const nextRun = comparison => comparison?.links[comparison.current + 1];

/** @param {Comparison | undefined} comparison */
export function comparisonTabs(comparison) {
  if (!comparison) return [];
  const { values, links, current, overview } = comparison;
  const tabs = values.map((value, i) => html("a", { href: `#${links[i]}`, "aria-current": String(i === current) }, value));
  return overview ? [html("a", { href: `#${links[current]},step=${overviewStep(1)}` }, overview.labels.all), ...tabs] : tabs;
}

/**
 * Returns a link to the next run or, after the last run, the table of all of them.
 * @param {Comparison} comparison
 * @param {import("./dom.js").Say} say
 */
export function comparisonSummary(comparison, say) {
  const { param, values, current, rows } = comparison;
  const next = nextRun(comparison);
  if (next) return html("p", {}, html("a", { href: `#${next}` }, say("compare.next", { param, value: values[current + 1] })));
  return html(
    "table",
    { class: "comparison" },
    html("tr", {}, ...[param, ...values].map(name => html("th", { scope: "col" }, name))),
    ...rows.map(([label, ...figures]) =>
      html("tr", {}, html("th", { scope: "row" }, label), ...figures.map(figure => html("td", {}, figure))),
    ),
  );
}
