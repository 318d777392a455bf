// A line chart of messages by number of clients.

import { svg } from "./dom.js";

const size = { width: 380, height: 330 };
const plot = { left: 56, right: 362, top: 112, bottom: 298 };
const legendTop = 14;
const lineHeight = 19;

/**
 * Draws every run, so that the curves show how each cost grows, and gives the totals of the selected size.
 * @param {number[]} sizes numbers of clients, ascending
 * @param {{name: string, title: string, messages: number[], requests: number[]}[]} series
 * @param {number} selected an index in sizes
 * @param {import("./dom.js").Say} say
 */
export function chart(sizes, series, selected, say) {
  const maxMessages = Math.max(...series.flatMap(({ messages }) => messages));
  const maxClients = Math.max(...sizes);
  const x = (/** @type {number} */ n) => plot.left + ((plot.right - plot.left) * n) / maxClients;
  const y = (/** @type {number} */ count) => plot.bottom - ((plot.bottom - plot.top) * count) / maxMessages;
  const format = (/** @type {number} */ count) => count.toLocaleString(document.documentElement.lang);
  const heading = say("chart.selected", { n: sizes[selected] });
  const totals = series.map(({ title, messages, requests }) => [
    say("chart.total", { name: title, messages: format(messages[selected]) }),
    say("chart.requests", { requests: format(requests[selected]) }),
  ]);
  const description = totals.map(total => total.join(" ")).join("; ");

  const lines = series.map(({ name, messages }, row) => {
    const points = messages.map((count, i) => [x(sizes[i]), y(count)]);
    const legend = legendTop + 22 + 2 * lineHeight * row;
    return svg(
      "g",
      { class: name },
      svg("path", { d: `M${points.join("L")}M${plot.left + 12} ${legend}h24` }),
      ...points.map(([cx, cy], i) => svg("circle", { cx, cy, r: i === selected ? 6 : 3 })),
      ...totals[row].map((text, i) => svg("text", { x: plot.left + 42, y: legend + 5 + lineHeight * i }, text)),
    );
  });

  return svg(
    "svg",
    { viewBox: `0 0 ${size.width} ${size.height}`, role: "img", "aria-label": `${heading} ${description}` },
    svg("path", { class: "axis", d: `M${plot.left} ${plot.top}V${plot.bottom}H${plot.right}` }),
    ...[0, maxMessages].map(count => svg("text", { x: plot.left - 6, y: y(count) + 5, "text-anchor": "end" }, format(count))),
    ...[0, maxClients].map(n => svg("text", { x: x(n), y: plot.bottom + 22, "text-anchor": "middle" }, format(n))),
    svg("text", { x: x(maxClients / 2), y: plot.bottom + 22, "text-anchor": "middle" }, say("index.clients")),
    svg("text", { x: plot.left + 12, y: legendTop + 5 }, heading),
    ...lines,
  );
}
