// A line chart of requests by number of clients.

import { svg } from "./dom.js";

const size = { width: 380, height: 330 };
const plot = { left: 56, right: 362, top: 76, bottom: 298 };
const legendTop = 14;

/**
 * Draws every run, so that the curves show how each cost grows, and gives the totals of the selected size.
 * @param {number[]} sizes numbers of clients, ascending
 * @param {{name: string, title: string, requests: number[]}[]} series
 * @param {number} selected an index in sizes
 * @param {import("./dom.js").Say} say
 */
export function chart(sizes, series, selected, say) {
  const maxRequests = Math.max(...series.flatMap(({ requests }) => requests));
  const maxClients = Math.max(...sizes);
  const x = (/** @type {number} */ n) => plot.left + ((plot.right - plot.left) * n) / maxClients;
  const y = (/** @type {number} */ count) => plot.bottom - ((plot.bottom - plot.top) * count) / maxRequests;
  const format = (/** @type {number} */ count) => count.toLocaleString(document.documentElement.lang);
  const heading = say("chart.selected", { n: sizes[selected] });
  const totals = series.map(({ title, requests }) => say("chart.total", { name: title, requests: format(requests[selected]) }));

  const lines = series.map(({ name, requests }, row) => {
    const points = requests.map((count, i) => [x(sizes[i]), y(count)]);
    const legend = legendTop + 22 * (row + 1);
    return svg(
      "g",
      { class: name },
      svg("path", { d: `M${points.join("L")}M${plot.left + 12} ${legend}h24` }),
      ...points.map(([cx, cy], i) => svg("circle", { cx, cy, r: i === selected ? 6 : 3 })),
      svg("text", { x: plot.left + 42, y: legend + 5 }, totals[row]),
    );
  });

  return svg(
    "svg",
    { viewBox: `0 0 ${size.width} ${size.height}`, role: "img", "aria-label": `${heading} ${totals.join("; ")}` },
    svg("path", { class: "axis", d: `M${plot.left} ${plot.top}V${plot.bottom}H${plot.right}` }),
    ...[0, maxRequests].map(count => svg("text", { x: plot.left - 6, y: y(count) + 5, "text-anchor": "end" }, format(count))),
    ...[0, maxClients].map(n => svg("text", { x: x(n), y: plot.bottom + 22, "text-anchor": "middle" }, format(n))),
    svg("text", { x: x(maxClients / 2), y: plot.bottom + 22, "text-anchor": "middle" }, say("index.clients")),
    svg("text", { x: plot.left + 12, y: legendTop + 5 }, heading),
    ...lines,
  );
}
