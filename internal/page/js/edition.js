// The editions of a lesson. A link or a step that names no edition refers to the first.

import { html } from "./dom.js";

const editionField = /(?:^|,)edition=([^,]*)/;

/** @param {string} link */
export const editionOf = (link = "") => editionField.exec(link)?.[1] ?? "1";

/**
 * Returns a lesson's link for another edition, in the form that Go writes. Any other link stays as it is.
 * @param {string | undefined} link
 * @param {string} edition
 */
function inEdition(link = "", edition) {
  if (!link.startsWith("lesson=")) return link;
  const [lesson, ...rest] = link.replace(editionField, "").split(",");
  return [lesson, ...(edition === "1" ? [] : [`edition=${edition}`]), ...rest].join(",");
}

/**
 * Reports whether a link has moves, which count the events of its own edition.
 * @param {string} link
 */
const hasMoves = link => link.includes(",move=");

/**
 * Returns the link of the page's own run, in the edition of another run of that lesson.
 * @param {string | undefined} link
 * @param {string} ownLink
 */
export function originalLink(link = "", ownLink = "") {
  const isSameLesson = link.split(",")[0] === ownLink.split(",")[0];
  return isSameLesson && !hasMoves(ownLink) ? inEdition(ownLink, editionOf(link)) : ownLink;
}

/**
 * Returns the link of the run that an address refers to, or "" for the page's own run if the address names none.
 * @param {string} fields of the address, without the step
 * @param {string | undefined} step
 * @param {string} ownLink
 */
export function addressedLink(fields, step, ownLink = "") {
  const namesRun = fields.replace(editionField, "") !== "";
  if (namesRun) return inEdition(fields, editionOf(fields));
  const isPastStart = Number(step?.replace("all-", "")) > 1; // the start is the same moment in every edition
  if (hasMoves(ownLink) || !(fields || isPastStart)) return "";
  const link = inEdition(ownLink, editionOf(fields));
  return link === ownLink ? "" : link;
}

/**
 * Returns the fragment with which the course resumes at a step.
 * @param {string | undefined} link
 * @param {number} step counting from 1
 */
export function placeFragment(link, step) {
  const edition = editionOf(link);
  return edition === "1" || step === 1 ? `#step=${step}` : `#edition=${edition},step=${step}`;
}

/**
 * Says that a run is of a former edition, and offers the latest.
 * @param {{link?: string, lesson?: string, newer?: string}} run
 * @param {boolean} canSimulate
 * @param {import("./dom.js").Say} say
 */
export function editionNote({ link, lesson = "", newer }, canSimulate, say) {
  if (!newer) return [];
  const offer = canSimulate ? html("a", { href: `#${newer}` }, say("edition.open")) : say("edition.command", { lesson });
  return [say("edition.former", { edition: editionOf(link) }), " ", offer];
}

/**
 * Says why a page without the simulator cannot open a link.
 * @param {string} link
 * @param {string | undefined} step
 * @param {string | undefined} ownLink
 * @param {import("./dom.js").Say} say
 */
export function missingRunText(link, step, ownLink, say) {
  const edition = editionOf(link);
  // Only a link that differs from the page's own in these numbers is safe to offer as a command.
  if (link !== originalLink(link, ownLink) || !/^[1-9]\d*$/.test(edition)) return say("link.other");
  const whole = /^\d+$/.test(step ?? "") ? `${link},step=${step}` : link;
  return say("edition.missing", { edition, own: editionOf(ownLink), link: whole });
}
