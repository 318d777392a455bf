// Moves the labelled messages that Go draws in internal/scene/svg/flight.go.

import { svg } from "./dom.js";

/** The part of its time in which a message travels. For the rest, it can be read where it has stopped. */
const travelShare = 0.7;

/**
 * Puts a message, or a counted group, at the end of its way. If duration is not 0, it travels there first.
 * @param {SVGElement} flight
 * @param {number} duration
 * @returns {SVGElement} the element to display
 */
export function fly(flight, duration) {
  const group = svg("g", { class: `${flight.getAttribute("class")?.replace("flight", "traffic")}` }, flight);
  const fails = flight.matches(".lost, .blocked");
  flight.style.offsetPath = `path("${flight.dataset.path}")`;
  const cross = svg("text", { class: "end halo", y: -14, "font-size": 26 }, "✕");
  if (fails) flight.append(cross);
  if (duration === 0) return group;

  const travel = { duration: duration * travelShare, easing: "ease-in-out" };
  flight.animate({ offsetDistance: ["0%", "100%"] }, travel);
  if (fails) {
    cross.animate({ opacity: [0, 0, 1, 1], offset: [0, travelShare - 0.05, travelShare, 1] }, duration);
    for (const part of [...flight.children].slice(0, -1)) part.animate({ opacity: [1, 1, 0.4], offset: [0, travelShare, 1] }, duration);
  }
  if (flight.dataset.ways) {
    // One animation moves a dot along every way, because a dash pattern restarts on each subpath.
    const reach = longestWay(flight.dataset.ways);
    const dots = svg("path", { class: "dots", d: flight.dataset.ways, "stroke-dasharray": `0 ${2 * reach + 1}` });
    dots.animate({ strokeDashoffset: [0, -reach] }, { ...travel, fill: "forwards" });
    group.prepend(dots);
  }
  return group;
}

/** @param {string} ways path data of the form "M1 2L3 4M5 6L7 8" */
function longestWay(ways) {
  const lengths = ways.split("M").slice(1).map(way => {
    const points = way.split("L").map(point => point.split(" ").map(Number));
    return points.slice(1).reduce((sum, [x, y], i) => sum + Math.hypot(x - points[i][0], y - points[i][1]), 0);
  });
  return Math.max(...lengths);
}
