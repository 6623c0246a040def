// Opens every view of a running console in headless Chromium, in both themes and four sizes, and takes screenshots.
//
//     node console/src/trial/console.mjs http://127.0.0.1:8090 PICTURES [VIEW…]
//
// Environment: PASSWORD is the console's password. BRIEF=yes uses only two of the sizes. HOURS=24 first leaves the page open
// in the background for that many hours of the browser's virtual time. FAULTS is JSON for charts.mjs.
//
// A VIEW can be followed by =TEXT, which the page must show, and by =!TEXT, which it must not show. =@TEXT first clicks the
// buttons with that text.
//
// Exit code 1 if the page reports an error, overflows its window, has overlapping labels in a drawing, renders user data as HTML,
// or lets user data reverse the text around it.
// Needs Node.js 26, and chromium on the PATH.
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chartProblems } from './charts.mjs';
import { layoutProblems } from './layout.mjs';

const [base, pictures, ...wanted] = process.argv.slice(2);
const views = wanted.length ? wanted : ['overview', 'elections', 'candidates', 'tree', 'sessions', 'load', 'members'];
const { BRIEF, FAULTS, HOURS, PASSWORD } = process.env;
const SIZES = BRIEF ? [[1440, 900]] : [[1440, 900], [1024, 768], [768, 1024], [390, 844]];
const WAIT_MILLIS = 2500;
const POLL_MILLIS = 250;

mkdirSync(pictures, { recursive: true });
const profile = mkdtempSync(join(tmpdir(), 'console-'));
const chromium = spawn('chromium', ['--headless', '--disable-gpu', '--disable-quic', '--no-first-run',
  '--disable-background-networking', '--disable-component-update', '--disable-sync', '--remote-debugging-port=0',
  `--user-data-dir=${profile}`, ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  // The trial uses a self-signed certificate.
  ...(base.startsWith('https://127.0.0.1:') ? ['--ignore-certificate-errors'] : []), 'about:blank'],
{ stdio: ['ignore', 'ignore', 'pipe'] });
const address = await new Promise((found) => {
  let said = '';
  chromium.stderr.on('data', (text) => {
    said += text;
    const url = said.match(/ws:\/\/\S+/);
    if (url) found(url[0]);
  });
});

const socket = new WebSocket(address);
await new Promise((opened) => { socket.onopen = opened; });
const answers = new Map();
let complaints = [];
let dayPassed = () => {};
socket.onmessage = ({ data }) => {
  const { id, result, error, method, params } = JSON.parse(data);
  if (id) answers.get(id)(result ?? error);
  else if (method === 'Emulation.virtualTimeBudgetExpired') dayPassed();
  else if (method === 'Runtime.exceptionThrown') complaints.push(params.exceptionDetails.exception?.description);
  else if (method === 'Log.entryAdded' && params.entry.level === 'error') complaints.push(params.entry.text);
};
let count = 0;
const ask = (method, params = {}, sessionId = undefined) => new Promise((answered) => {
  answers.set(++count, answered);
  socket.send(JSON.stringify({ id: count, method, params, sessionId }));
});

const { targetId } = await ask('Target.createTarget', { url: 'about:blank' });
const { sessionId: tab } = await ask('Target.attachToTarget', { targetId, flatten: true });
for (const domain of ['Page', 'Runtime', 'Log']) await ask(`${domain}.enable`, {}, tab);
if (PASSWORD) {
  const Authorization = `Basic ${Buffer.from(`trial:${PASSWORD}`).toString('base64')}`;
  await ask('Network.enable', {}, tab);
  await ask('Network.setExtraHTTPHeaders', { headers: { Authorization } }, tab);
}
const heap = async () => {
  await ask('HeapProfiler.collectGarbage', {}, tab);
  return Math.round((await ask('Runtime.getHeapUsage', {}, tab)).usedSize / 1024);
};
if (HOURS) {
  const { identifier } = await ask('Page.addScriptToEvaluateOnNewDocument',
    { source: "Object.defineProperty(document, 'hidden', { get: () => true })" }, tab);
  await ask('Page.navigate', { url: `${base}/#/overview` }, tab);
  await new Promise((passed) => { setTimeout(passed, WAIT_MILLIS); });
  const before = await heap();
  const passed = new Promise((done) => { dayPassed = done; });
  await ask('Emulation.setVirtualTimePolicy', { policy: 'pauseIfNetworkFetchesPending', budget: HOURS * 3600000 }, tab);
  await passed;
  const { data } = await ask('Page.captureScreenshot', { format: 'png' }, tab);
  writeFileSync(join(pictures, `after-${HOURS}-hours.png`), Buffer.from(data, 'base64'));
  console.log(`after ${HOURS} hours: the page holds ${await heap()} kB, ${before} before; ${complaints.join('; ') || 'ok'}`);
  await ask('Emulation.setVirtualTimePolicy', { policy: 'advance' }, tab);
  await ask('Page.removeScriptToEvaluateOnNewDocument', { identifier }, tab);
  await ask('Page.navigate', { url: 'about:blank' }, tab);
}
const LOADING = "!document.querySelector('#view h1') || !!document.querySelector('#view .loading')"
  + " || document.querySelector('#name').textContent === 'Matriarch' || !!document.querySelector('.picture:empty:not(td *)')";
const check = (width) => `JSON.stringify([...(${layoutProblems})(${width}),
  ...${FAULTS ? `(${chartProblems})(${FAULTS})` : '[]'},
  /ELECTION-|ZAB-|HOST:2181/.test(document.body.innerText) && 'shows a rule code or a placeholder',
  document.querySelector('#view img, #view script') && 'renders user data as HTML',
  /\\p{Bidi_Control}/u.test(document.title + document.body.innerText) && 'shows a bidirectional control character',
  (${LOADING}) && 'did not finish loading'].filter(Boolean))`;
const evaluate = async (expression) => (await ask('Runtime.evaluate', { expression, returnByValue: true }, tab)).result?.value;

/**
 * Waits for up to 30 s until `expression` is false in the page.
 * @param {string} expression
 */
async function waitWhile(expression) {
  for (let waits = 0; waits < 120; waits++) {
    await new Promise((passed) => { setTimeout(passed, POLL_MILLIS); });
    if (await evaluate(expression) === false) break;
  }
}
const buttons = (/** @type {string} */ text) =>
  `[...document.querySelectorAll('button')].filter((one) => one.textContent === ${JSON.stringify(text)})`;

let failures = 0;
for (const theme of ['light', 'dark']) {
  for (const [width, height] of BRIEF && theme === 'dark' ? [[390, 844]] : SIZES) {
    const size = { width, height, deviceScaleFactor: 1, mobile: width < 700 };
    await ask('Emulation.setDeviceMetricsOverride', size, tab);
    await ask('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-color-scheme', value: theme }] }, tab);
    for (const [view, ...steps] of views.map((one) => one.split('='))) {
      await ask('Page.navigate', { url: 'about:blank' }, tab); // otherwise the previous view would pass for the loaded one
      complaints = [];
      await ask('Page.navigate', { url: `${base}/#/${view}` }, tab);
      await waitWhile(LOADING);
      for (const step of steps.filter((one) => one[0] === '@')) {
        await evaluate(`${buttons(step.slice(1))}.forEach((one) => one.click())`);
        await waitWhile(`${buttons('Loading…')}.length > 0`);
      }
      const texts = steps.filter((one) => one[0] !== '@');
      const { data } = await ask('Page.captureScreenshot', { format: 'png' }, tab);
      const name = `${view.replaceAll('/', '-').slice(0, 80)}-${theme}-${width}`;
      writeFileSync(join(pictures, `${name}.png`), Buffer.from(data, 'base64'));
      const shown = await evaluate('document.body.innerText');
      const wrong = [...JSON.parse(await evaluate(check(width))), ...complaints, ...texts.flatMap((text) => (text[0] === '!'
        ? (shown.includes(text.slice(1)) ? `shows "${text.slice(1)}"` : []) : (shown.includes(text) ? [] : `lacks "${text}"`)))];
      failures += wrong.length ? 1 : 0;
      console.log(`${name}: ${wrong.length ? 'FAILED: ' + wrong.join('; ') : 'ok'}`);
    }
  }
}
const closed = new Promise((done) => { chromium.on('exit', done); });
await ask('Browser.close');
await closed;
rmSync(profile, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
process.exit(failures ? 1 : 0);
