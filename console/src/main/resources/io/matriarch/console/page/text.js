// Prepares text and numbers for display without changing their meaning.

/** The four-letter words that the console needs beyond the default ones. Advice names all, so that one restart is enough. */
export const WORDS = 'cons,dump,busy,wchc';

/** Drops the warnings that a view's own whitelist advice replaces. */
export const withoutWhitelistAdvice = (messages) => messages.filter((text) => !text.includes('4lw.commands.whitelist'));

/** Returns the number of decimals for a chart's labels: at least `digits`, and enough to show a small peak. */
export function chartDigits(values, digits) {
  const high = Math.max(...values);
  return high >= 10 || values.every(Number.isInteger) ? digits : Math.max(digits, 1, Math.ceil(-Math.log10(high)));
}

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

const OUTCOMES = { done: 'Done.', not_done: 'Nothing was changed.', partly_done: 'Partly done.', unknown: 'The outcome is unknown.' };

/** Returns the headline for the outcome of a write. */
export const outcomeTitle = (/** @type {string} */ outcome) => OUTCOMES[outcome] ?? OUTCOMES.unknown;

/** Turns a message of the API into a sentence. */
export const sentence = (/** @type {string} */ text) => text.slice(0, 1).toUpperCase() + text.slice(1).trimEnd().replace(/\.?$/, '.');

/** Returns the label of a job in the list of elections. */
export const jobLabel = ({ pausedSinceMillis, lastOutcome }) =>
  `${pausedSinceMillis ? 'paused job' : 'job'}${lastOutcome && lastOutcome !== 'done' ? `, last run ${lastOutcome}` : ''}`;

/** Removes surrounding spaces, and the trailing slash of a path, from the text of a search. */
export const searchText = (/** @type {string} */ text) => text.trim().replace(/(?<=[^/])\/+$/, '');

/** Returns the id of a server election in a URL. An election in progress has no epoch yet, so its start identifies it. */
export const electionLinkId = ({ id, atMicros }) => (id === 'now' ? `since-${atMicros}` : id);

/** Returns the API's id of the election that a URL names. `elections` is newest first. */
export function electionOfLink(elections, id = 'now') {
  const start = id.match(/^since-(\d+)$/)?.[1];
  if (!start) return id === 'now' ? elections[0]?.id : id;
  return elections.findLast((one) => one.id === 'now' || one.atMicros + (one.tookMicros ?? 0) > Number(start))?.id ?? id;
}
