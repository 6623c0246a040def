// Compares two lists of lines.

/** @typedef {['same' | 'removed' | 'added' | 'skipped', string]} Line */

const MAX_CELLS = 1e6; // of the comparison table; a larger change is reported as one replacement
const CONTEXT = 2; // unchanged lines around each change

/**
 * Aligns the lines by their longest common subsequence.
 * @param {string[]} before
 * @param {string[]} after
 * @returns {Line[]}
 */
function align(before, after) {
  const width = after.length + 1;
  const common = new Uint32Array(before.length * after.length > MAX_CELLS ? 0 : (before.length + 1) * width);
  for (let i = before.length - 1; i >= 0 && common.length; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      const at = i * width + j;
      common[at] = before[i] === after[j] ? common[at + width + 1] + 1 : Math.max(common[at + width], common[at + 1]);
    }
  }
  /** @type {Line[]} */
  const lines = [];
  for (let i = 0, j = 0; i < before.length || j < after.length;) {
    const at = i * width + j;
    if (before[i] === after[j]) {
      lines.push(['same', before[i++]]);
      j++;
    } else if (j === after.length || (i < before.length && (!common.length || common[at + width] >= common[at + 1]))) {
      lines.push(['removed', before[i++]]);
    } else lines.push(['added', after[j++]]);
  }
  return lines;
}

/**
 * Returns the changed lines with some context. One 'skipped' line stands for each run of other lines.
 * @param {string[]} before
 * @param {string[]} after
 * @returns {Line[]} empty if nothing differs
 */
export function diff(before, after) {
  let end = 0;
  while (end < Math.min(before.length, after.length) && before.at(-1 - end) === after.at(-1 - end)) end++;
  let start = 0;
  while (start < Math.min(before.length, after.length) - end && before[start] === after[start]) start++;
  const same = (/** @type {string[]} */ lines) => lines.map((line) => /** @type {Line} */ (['same', line]));
  const all = [...same(before.slice(0, start)),
    ...align(before.slice(start, before.length - end), after.slice(start, after.length - end)), ...same(before.slice(before.length - end))];
  const isShown = all.map((_, i) => all.slice(Math.max(0, i - CONTEXT), i + CONTEXT + 1).some(([kind]) => kind !== 'same'));
  if (!isShown.includes(true)) return [];
  return all.flatMap((line, i) => (isShown[i] ? [line] : i === 0 || isShown[i - 1] ? [/** @type {Line} */ (['skipped', ''])] : []));
}
