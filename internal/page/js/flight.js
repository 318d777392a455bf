// Moves the messages that Go draws in internal/presentation/scene/svg/flight.go.

import { svg } from "./dom.js";

/** The part of its time in which a message travels. For the rest, it can be seen where it has stopped. */
const travelShare = 0.8;

/**
 * Puts a dot at the end of each way of a flight. If duration is not 0, the dots travel there first. One animation moves
 * them all, because each is a dash on a way of length 1.
 * @param {SVGElement} flight
 * @param {number} duration
 */
export function fly(flight, duration) {
  const trails = flight.querySelector(".trails");
  const dots = svg("g", { class: "dots" });
  dots.append(...[...(trails?.children ?? [])].map(way => way.cloneNode()));
  trails?.after(dots);
  if (duration === 0) return flight;

  const travel = duration * travelShare;
  flight.animate({ strokeDashoffset: ["0px", "-0.999px"] }, { duration: travel, easing: "ease-in-out" });
  for (const cross of flight.querySelectorAll(".end")) cross.animate({ opacity: [0, 0] }, travel);
  return flight;
}
