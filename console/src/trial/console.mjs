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
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openBrowser } from './browser.mjs';
import { chartProblems } from './charts.mjs';
import { layoutProblems } from './layout.mjs';

const [base, pictures, ...wanted] = process.argv.slice(2);
const views = wanted.length ? wanted : ['overview', 'elections', 'candidates', 'tree', 'sessions', 'load', 'members'];
const { BRIEF, FAULTS, HOURS, PASSWORD } = process.env;
const SIZES = BRIEF ? [[1440, 900]] : [[1440, 900], [1024, 768], [768, 1024], [390, 844]];
const WAIT_MILLIS = 2500;
const POLL_MILLIS = 250;

mkdirSync(pictures, { recursive: true });
let complaints = [];
let dayPassed = () => {};
const { ask, evaluate, close } = await openBrowser(base, (method, params) => {
  if (method === 'Emulation.virtualTimeBudgetExpired') dayPassed();
  else if (method === 'Runtime.exceptionThrown') complaints.push(params.exceptionDetails.exception?.description);
  else if (method === 'Log.entryAdded' && params.entry.level === 'error') complaints.push(params.entry.text);
});
if (PASSWORD) {
  const Authorization = `Basic ${Buffer.from(`trial:${PASSWORD}`).toString('base64')}`;
  await ask('Network.enable');
  await ask('Network.setExtraHTTPHeaders', { headers: { Authorization } });
}
const heap = async () => {
  await ask('HeapProfiler.collectGarbage');
  return Math.round((await ask('Runtime.getHeapUsage')).usedSize / 1024);
};
if (HOURS) {
  const { identifier } = await ask('Page.addScriptToEvaluateOnNewDocument',
    { source: "Object.defineProperty(document, 'hidden', { get: () => true })" });
  await ask('Page.navigate', { url: `${base}/#/overview` });
  await new Promise((passed) => { setTimeout(passed, WAIT_MILLIS); });
  const before = await heap();
  const passed = new Promise((done) => { dayPassed = done; });
  await ask('Emulation.setVirtualTimePolicy', { policy: 'pauseIfNetworkFetchesPending', budget: HOURS * 3600000 });
  await passed;
  const { data } = await ask('Page.captureScreenshot', { format: 'png' });
  writeFileSync(join(pictures, `after-${HOURS}-hours.png`), Buffer.from(data, 'base64'));
  console.log(`after ${HOURS} hours: the page holds ${await heap()} kB, ${before} before; ${complaints.join('; ') || 'ok'}`);
  await ask('Emulation.setVirtualTimePolicy', { policy: 'advance' });
  await ask('Page.removeScriptToEvaluateOnNewDocument', { identifier });
  await ask('Page.navigate', { url: 'about:blank' });
}
const LOADING = "!document.querySelector('#view h1') || !!document.querySelector('#view .loading')"
  + " || document.querySelector('#name').textContent === 'Matriarch' || !!document.querySelector('.picture:empty:not(td *)')";
const check = (width) => `JSON.stringify([...(${layoutProblems})(${width}),
  ...${FAULTS ? `(${chartProblems})(${FAULTS})` : '[]'},
  /ELECTION-|ZAB-|HOST:2181/.test(document.body.innerText) && 'shows a rule code or a placeholder',
  document.querySelector('#view img, #view script') && 'renders user data as HTML',
  /\\p{Bidi_Control}/u.test(document.title + document.body.innerText) && 'shows a bidirectional control character',
  (${LOADING}) && 'did not finish loading'].filter(Boolean))`;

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
    await ask('Emulation.setDeviceMetricsOverride', size);
    await ask('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-color-scheme', value: theme }] });
    for (const [view, ...steps] of views.map((one) => one.split('='))) {
      await ask('Page.navigate', { url: 'about:blank' }); // otherwise the previous view would pass for the loaded one
      complaints = [];
      await ask('Page.navigate', { url: `${base}/#/${view}` });
      await waitWhile(LOADING);
      for (const step of steps.filter((one) => one[0] === '@')) {
        await evaluate(`${buttons(step.slice(1))}.forEach((one) => one.click())`);
        await waitWhile(`${buttons('Loading…')}.length > 0`);
      }
      const texts = steps.filter((one) => one[0] !== '@');
      const { data } = await ask('Page.captureScreenshot', { format: 'png' });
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
await close();
process.exit(failures ? 1 : 0);
