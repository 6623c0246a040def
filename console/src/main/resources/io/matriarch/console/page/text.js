// Prepares users' text for display without changing its meaning.

/** Characters that reorder or hide text: bidirectional controls, zero-width spaces, line separators and control characters. */
const INVISIBLE = /[\p{Bidi_Control}\u200b\u2028\u2029\u2060\ufeff]|(?![\t\n\r])\p{Cc}/gu;

/**
 * Replaces each invisible character with its code point.
 * @param {string} text
 * @returns {string}
 */
export const visible = (text) =>
  text.replace(INVISIBLE, (one) => `‹U+${one.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}›`);

/**
 * Replaces the middle of a long text with an ellipsis. The end is kept, because it holds a znode's sequence number.
 * @param {string} text
 * @param {number} limit the maximum length in code points, at least 4
 * @returns {string}
 */
export function shorten(text, limit) {
  const all = [...text];
  const tail = Math.floor(limit / 2);
  return all.length <= limit ? text : `${all.slice(0, limit - tail - 1).join('')}…${all.slice(-tail).join('')}`;
}
