// Indents JSON text. Only the whitespace between tokens changes, so large numbers, escapes and duplicate keys stay as they are.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s"[\]{},:]+/g;
const MAX_INDENT = 32; // levels; keeps the output linear in the input

/**
 * Returns the indented text in parts, of which those at odd indexes are keys. Returns null unless the text is an object or an array.
 * @param {string} text
 * @returns {string[] | null}
 */
export function indentJson(text) {
  if (!/^\s*[[{]/.test(text)) return null;
  try {
    JSON.parse(text); // only validates
  } catch {
    return null;
  }
  const tokens = text.match(TOKEN) ?? [];
  const opens = (/** @type {string} */ token) => token === '{' || token === '[';
  const closes = (/** @type {string} */ token) => token === '}' || token === ']';
  const parts = [''];
  let depth = 0;
  tokens.forEach((token, i) => {
    const before = tokens[i - 1] ?? '';
    if (closes(token)) depth--;
    const startsLine = before === ',' || opens(before) !== closes(token);
    parts[parts.length - 1] += startsLine ? `\n${'  '.repeat(Math.min(depth, MAX_INDENT))}` : before === ':' ? ' ' : '';
    if (tokens[i + 1] === ':') parts.push(token, '');
    else parts[parts.length - 1] += token;
    if (opens(token)) depth++;
  });
  return parts;
}
