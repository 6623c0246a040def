// Renders the differences between two versions of a znode's data or ACL.
import { diff } from './diff.js';
import { h } from './dom.js';
import { indentJson } from './json.js';
import { plural } from './words.js';

const MAX_LINES = 500;
const STYLES = { same: ['span', '  '], removed: ['del', '− '], added: ['ins', '+ '], skipped: ['small', '⋯'] };

/**
 * @param {string[]} before
 * @param {string[]} after
 * @param {string} ifSame the text to show if nothing differs
 * @returns {HTMLElement}
 */
export function lineDifferences(before, after, ifSame) {
  const lines = diff(before, after);
  if (!lines.length) return h('small', ifSame);
  return h('pre.diff', lines.slice(0, MAX_LINES).map(([kind, text]) => h(STYLES[kind][0], STYLES[kind][1], text)),
    lines.length > MAX_LINES && h('small', `${plural(lines.length - MAX_LINES, 'more line')} not shown`));
}

/**
 * Compares two texts. JSON is indented first, because it is often stored as one line.
 * @param {string} before
 * @param {string} after
 * @returns {HTMLElement}
 */
export function textDifferences(before, after) {
  const lines = (/** @type {string} */ text) => (text ? (indentJson(text)?.join('') ?? text).split('\n') : []);
  return lineDifferences(lines(before), lines(after), before === after ? 'The data is the same.' : 'Only whitespace differs.');
}
