// Syntax colors for code that is only displayed. The classes are those of board.Span in Go.

import { html } from "./dom.js";

/** A copy of board.tokenPattern in Go, which a test keeps identical. */
const recipeTokens =
  /(?<string>"[^"]*"|'[^']*')|\b(?<keyword>and|break|continue|def|elif|else|for|if|in|lambda|load|not|or|pass|return|while)\b|\b(?<constant>True|False|None|[A-Z][A-Z_]+|\d+)\b|\b(?<call>\w+)\(/g;

const commandTokens = /(?<string>"[^"]*"|'[^']*')|(?<constant>\b\w+:(?= ))|(?<call>(?<=^> (?:\w+: +)?)[\w-]+)|(?<keyword>(?<= )-[a-zA-Z]\b)/g;

/** A command within a sentence has a request's name and at least one argument that is not an ordinary word. */
const request = String.raw`(?:create|ls|get|set|stat|delete|deleteall|addWatch|removewatches|sync)`;
const operand = String.raw`(?:-[a-zA-Z]\b|/(?:[\w/-]|\.(?=\w))*|[A-Z]+\b|[a-z]*\d\w*)`;
const control = String.raw`(?:crash|pause|resume|expire|partition|heal) c\d+|sleep \d+\w+|undo\b|(?<=[Tt]ype |输入 |undo (?:or|或) )(?:reset|hint|help|next|solution|connect)\b`;
const quotedCommand = new RegExp(String.raw`\b((?:c\d+: )?(?:${request}(?: ${operand})+|${control}))`);

/**
 * @param {string} text
 * @param {RegExp} tokens has a named group for each class, at the start of the match
 */
function highlight(text, tokens) {
  const parts = [];
  let end = 0;
  for (const { index, groups = {} } of text.matchAll(tokens)) {
    const kind = Object.keys(groups).find(name => groups[name]) ?? "";
    const token = groups[kind];
    parts.push(text.slice(end, index), html("span", { class: kind }, token));
    end = index + token.length;
  }
  return [...parts, text.slice(end)];
}

/** @param {string} line a line of a recipe, without its comment */
export const highlightRecipe = line => highlight(line, recipeTokens);

/** @param {string} line a shell command after its prompt, "> " */
export const highlightCommand = line => highlight(line, commandTokens);

/** @param {string} text a task's prose, which quotes shell commands without marking them */
export const markCommands = text => text.split(quotedCommand).map((span, i) => (i % 2 ? html("code", {}, span) : span));
