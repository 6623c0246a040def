// Tests the modules of the console's page that need no browser. PageScriptsTest runs this file.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const PAGE = new URL('../../main/resources/io/matriarch/console/page/', import.meta.url);
/** Node would load a .js file outside a package as CommonJS. */
const load = (/** @type {string} */ name) => import(`data:text/javascript;base64,${readFileSync(new URL(name, PAGE), 'base64')}`);
const [{ indentJson }, { WORDS, chartDigits, shorten, visible, withoutWhitelistAdvice }, { diff }] = await Promise.all(['json.js', 'text.js', 'diff.js'].map(load));

test('JSON keeps its numbers, escapes, duplicate keys and key order', () => {
  const text = '{"b":9007199254740993,"b":1.0,"2":-0,"1":[1E400,"\\u0041\\/"]}';
  assert.equal(indentJson(text).join('').replace(/\s/g, ''), text);
});

test('JSON is indented like JSON.stringify, and only keys are marked', () => {
  const value = { 'a": {': ['x, y: [', {}, [], [[null]], 'z\\'], '': { c: true } };
  const parts = indentJson(JSON.stringify(value, null, '\t'));
  assert.equal(parts.join(''), JSON.stringify(value, null, 2));
  assert.deepEqual(parts.filter((/** @type {string} */ _, /** @type {number} */ i) => i % 2), ['"a\\": {"', '""', '"c"']);
});

test('other text is not JSON', () => {
  for (const text of ['', '12', '[section]', '{"a":1} x', '{"a":}']) assert.equal(indentJson(text), null);
});

test('deep nesting and long strings do not explode', () => {
  assert.ok(indentJson('['.repeat(2000) + ']'.repeat(2000)).join('').length < 400000);
  assert.equal(indentJson(`["${'\\n'.repeat(500000)}"]`).join('').length, 1000008);
});

test('invisible characters are shown, and scripts and emoji are not changed', () => {
  assert.equal(visible('a\u202egpj\u2066\u200f\u200b\x1b'), 'a‹U+202E›gpj‹U+2066›‹U+200F›‹U+200B›‹U+001B›');
  const plain = 'שלום\tمی\u200cخواهم\r\n👩\u200d💻';
  assert.equal(visible(plain), plain);
});

test('a long name keeps both ends and whole characters', () => {
  assert.equal(shorten('abcdefgh', 8), 'abcdefgh');
  assert.equal(shorten('abcdefghi', 8), 'abc…fghi');
  assert.equal(shorten('😀'.repeat(9), 4), '😀…😀😀');
});

test('a chart does not label a peak as zero', () => {
  assert.equal(chartDigits([0, 0.4], 0), 1);
  assert.equal(chartDigits([0.01, 0.04], 1), 2);
  assert.equal(chartDigits([0, 6], 0), 0);
  assert.equal(chartDigits([0], 0), 0);
  assert.equal(chartDigits([0.4, 250.5], 0), 0);
});

test('the page, the API and the manual give one whitelist fix', () => {
  const read = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url), 'utf8');
  assert.ok(read('../../../../docs/guide/console.md').includes(`whitelist=srvr,jrnl,peer,${WORDS}\n`));
  assert.ok(read('../../main/java/io/matriarch/console/ensemble/Clients.java').includes(`Append ${WORDS} to`));
  assert.deepEqual(withoutWhitelistAdvice(['a is down.', 'Add busy to 4lw.commands.whitelist.']), ['a is down.']);
});

test('a diff has the changed lines and their context', () => {
  const show = (/** @type {string} */ a, /** @type {string} */ b) => diff([...a], [...b]).map(String).join(' ');
  assert.equal(show('abc', 'abc'), '');
  assert.equal(show('', 'a'), 'added,a');
  assert.equal(show('aa', 'a'), 'removed,a same,a');
  assert.equal(show('abcd', 'xbdy'), 'removed,a added,x same,b removed,c same,d added,y');
  assert.equal(show('1234x5678', '1234y5678'), 'skipped, same,3 same,4 removed,x added,y same,5 same,6 skipped,');
});

test('a diff that is too large to align loses no line', () => {
  const lines = (/** @type {string} */ prefix) => Array.from({ length: 2000 }, (_, i) => prefix + i);
  assert.deepEqual(diff(lines('a'), lines('b')),
    [...lines('a').map((line) => ['removed', line]), ...lines('b').map((line) => ['added', line])]);
});

test('only a Matriarch server has a commit line', async () => {
  const { commitLine } = await load('build.js');
  const server = { product: 'Matriarch', commit: '1a2b3c4d'.repeat(5), commitDate: '2027-01-05T14:30:00Z', modified: false };
  assert.equal(commitLine(server), '1a2b3c4d, 2027-01-05');
  assert.equal(commitLine({ ...server, modified: true }), '1a2b3c4d, 2027-01-05, modified');
  assert.equal(commitLine({ ...server, commit: null, commitDate: null }), 'commit unknown');
  assert.equal(commitLine({ product: 'ZooKeeper' }), null);
});

test('the link to an election in progress names that election after later ones', async () => {
  const { electionLinkId, electionOfLink } = await load('text.js');
  const [first, running] = [{ id: '1', atMicros: 100, tookMicros: 50 }, { id: 'now', atMicros: 900, tookMicros: null }];
  const link = electionLinkId(running);
  assert.equal(electionOfLink([running, first], link), 'now');
  const later = [{ ...running, atMicros: 5000 }, { id: '2', atMicros: 890, tookMicros: 300 }, first];
  assert.equal(electionOfLink(later, link), '2');
  assert.equal(electionOfLink(later, electionLinkId(first)), '1');
  assert.equal(electionOfLink([first], 'now'), '1');
});

test('only not_done says that nothing was changed', async () => {
  const { outcomeTitle } = await load('text.js');
  const outcomes = ['done', 'not_done', 'partly_done', 'unknown', undefined];
  assert.deepEqual(outcomes.filter((one) => outcomeTitle(one).includes('Nothing')), ['not_done']);
});

test('the label of a job shows a last run that did not succeed', async () => {
  const { jobLabel } = await load('text.js');
  assert.deepEqual([null, 'done', 'failed'].map((lastOutcome) => jobLabel({ lastOutcome })), ['job', 'job', 'job, last run failed']);
  assert.equal(jobLabel({ pausedSinceMillis: 1, lastOutcome: 'timed out' }), 'paused job, last run timed out');
});

test('a search ignores surrounding spaces and a trailing slash', async () => {
  const { searchText } = await load('text.js');
  assert.deepEqual(['/a/b ', '/a/b/', ' /a b// ', '/', '0x1 '].map(searchText), ['/a/b', '/a/b', '/a b', '/', '0x1']);
});
