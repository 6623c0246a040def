// Uses the console as an operator does, while other clients change the ensemble. Each case starts in a fresh page.
// The trial "actions" of ensembles.mjs runs this file. CASES is a regular expression that selects cases by name.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openBrowser } from './browser.mjs';

const TIMEOUT_MILLIS = 60000;
const POLL_MILLIS = 100;
const json = JSON.stringify;

/** Polls until `read` returns a true value, and returns that. */
async function eventually(what, read) {
  for (const deadline = Date.now() + TIMEOUT_MILLIS; Date.now() < deadline;) {
    const value = await read();
    if (value) return value;
    await new Promise((passed) => { setTimeout(passed, POLL_MILLIS); });
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** The user's side: a tab. While a dialog is open, only that can be read and used. */
function pageOf(url, { ask, evaluate }) {
  const scope = "(document.querySelector('dialog[open]') ?? document.body)";
  const field = (label) => `${scope}.querySelector(${json(`[aria-label^="${label}"]`)})`;
  const until = (expression) => eventually(expression, () => evaluate(expression));
  const page = {
    evaluate,
    until,
    async open(view) {
      await ask('Page.navigate', { url: 'about:blank' });
      await ask('Page.navigate', { url: `${url}/#/${view}` });
      await until("!!document.querySelector('#view h1') && !document.querySelector('#view .loading')");
    },
    go: (view) => evaluate(`location.hash = ${json(`#/${view}`)}`),
    view: async () => (await evaluate('location.hash')).slice(2),
    text: () => evaluate(`${scope}.innerText`),
    shows: (text) => until(`${scope}.innerText.includes(${json(text)})`),
    click: (text) => until(`[...${scope}.querySelectorAll('button:enabled')].filter((one) => one.textContent.startsWith(${json(text)}))`
      + '.slice(0, 1).map((one) => one.click()).length'),
    value: (label) => evaluate(`${field(label)}?.value`),
    type: (label, text) => until(`((one) => one && (one.value = ${json(text)},`
      + ` ['input', 'change'].every((type) => one.dispatchEvent(new Event(type, { bubbles: true })))))(${field(label)})`),
    /** Opens a view, unlocks the page, and clicks the button of a write. */
    async change(view, button) {
      await page.open(view);
      await page.click(button);
      await page.click('Allow changes');
      await until(`!!document.querySelector('dialog[open]') && !${scope}.innerText.includes('Allow changes')`);
    },
    async signIn(user, password) {
      await page.type('User', user);
      await page.type('Password', password);
      await page.click('Sign in');
    },
    /** Drops the responses to single writes after the console has applied them. */
    loseResponses: () => ask('Fetch.enable', { patterns: [{ urlPattern: '*version=*', requestStage: 'Response' }] }),
  };
  return page;
}

/** The other clients' side: the API. */
function apiOf(url) {
  const send = async (method, what, query = {}, body = undefined) =>
    (await fetch(`${url}/api/v1/${what}?${new URLSearchParams(query)}`, { method, body })).json();
  const write = async (...request) => assert.equal((await send(...request)).message, undefined);
  return {
    get: (what, query) => send('GET', what, query),
    znode: (path) => send('GET', 'znode', { path }),
    async create(paths, data = '') {
      for (let first = 0; first < paths.length; first += 1000) {
        await write('POST', 'multi', {}, json(paths.slice(first, first + 1000).map((path) => ({ op: 'create', path, data }))));
      }
    },
    remove: (path) => write('DELETE', 'znode', { path, version: -1 }),
    permit: (path, ...acl) => write('PUT', 'acl', { path, version: -1 }, json(acl)),
  };
}

const anyone = (perms) => ({ scheme: 'world', id: 'anyone', perms });
const digest = (user, password) =>
  ({ scheme: 'digest', id: `${user}:${createHash('sha1').update(`${user}:${password}`).digest('base64')}`, perms: 'cdrwa' });
const children = (parent, count) => Array.from({ length: count }, (_, i) => `${parent}/n${i}`);

const CASES = {
  async 'a delete that stops midway is partly done'({ page, api }) {
    await api.create(['/fixed', '/fixed/tree', ...children('/fixed/tree', 1500)]);
    await api.permit('/fixed', anyone('r'));
    await page.change('tree/fixed/tree', 'Delete');
    await page.click('Delete recursively');
    await page.shows('Partly done. Deleted 1,500 znodes');
    assert.equal((await api.znode('/fixed/tree')).children, 0);
  },

  async 'a write without a response has an unknown outcome'({ page, api }) {
    await api.create(['/lost']);
    await page.change('tree/lost', 'Edit');
    await page.type('Data', 'applied');
    await page.loseResponses();
    await page.click('Save');
    await page.shows('The outcome is unknown.');
    assert.equal((await api.znode('/lost')).data, 'applied');
  },

  async 'a child gets the ACL of its parent'({ page, api }) {
    await api.create(['/guarded']);
    await api.permit('/guarded', anyone('cr'));
    await page.change('tree/guarded', 'Create child');
    await page.type('Name', 'child');
    await page.click('Create');
    assert.deepEqual(await eventually('the child', async () => (await api.znode('/guarded/child')).acl), [anyone('rc')]);
  },

  async 'a znode that was created again is not destroyed'({ page, api }) {
    await api.create(['/again']);
    for (const [button, confirm] of [['Edit', 'Save'], ['Edit ACL', 'Save'], ['Delete', 'Delete']]) {
      await page.change('tree/again', button);
      await api.remove('/again');
      await api.create(['/again'], `before ${button}`);
      const before = await api.znode('/again');
      await page.click(confirm);
      await page.shows('deleted and created again');
      assert.deepEqual(await api.znode('/again'), before);
    }
  },

  async 'a refused save keeps the text'({ page, api }) {
    await api.create(['/frozen']);
    await api.permit('/frozen', anyone('r'));
    for (const [button, label, confirm] of [['Edit', 'Data', 'Save'], ['Edit ACL', 'ACL', 'Save'], ['Create child', 'Name', 'Create']]) {
      await page.change('tree/frozen', button);
      await page.type(label, 'ip:10.0.0.1:r');
      await page.click(confirm);
      await page.shows('Nothing was changed.');
      assert.equal(await page.value(label), 'ip:10.0.0.1:r');
    }
  },

  async 'the owner of a znode is found by its exact path'({ page, api, client }) {
    await api.create(['/workers']);
    const own = async (path) => {
      client('shell').stdin.write(`create -e ${path}\n`);
      return eventually(path, async () => (await api.get('sessions')).sessions.find((one) => one.ephemerals.includes(path))?.client);
    };
    const headline = "document.querySelector('#view h1').innerText";
    const other = await own('/workers/w10');
    await page.open('sessions//workers/w1');
    assert.ok(!(await page.evaluate(headline)).includes(other));
    const owner = await own('/workers/w1');
    await page.until(`${headline}.trim() === ${json(`${owner} owns /workers/w1.`)}`);
  },

  async 'the tree expands after many visits'({ page, api }) {
    const visited = children('/many', 45);
    await api.create(['/many', ...visited, ...visited.map((path) => `${path}/a`)]);
    await api.create(['/many/with-a-longer-name', '/many/with-a-longer-name/deep']);
    await page.open('tree');
    for (const path of [...visited, '/many/with-a-longer-name']) {
      await page.go(`tree${path}`);
      await page.until(`document.querySelector('.node h1')?.innerText.trim().startsWith(${json(path)})`);
    }
    await page.until(`!!document.querySelector('.tree [href="#/tree/many/with-a-longer-name/deep"]')`);
  },

  async 'the filter belongs to one znode and is in the URL'({ page, api }) {
    await api.create(['/fruit', '/fruit/apple', '/fruit/pear', '/tools', '/tools/saw']);
    await page.open('tree/fruit');
    await page.type('Filter', 'app');
    const filtered = await page.view();
    await page.go('tree/tools');
    await page.shows('saw');
    assert.equal(await page.value('Filter'), '');
    await page.open(filtered);
    assert.equal(await page.value('Filter'), 'app');
    assert.match(await page.text(), /^(?!.*pear).*apple/s);
  },

  async 'a job in a large tree is listed with its next run and its failure'({ page, api, client }) {
    const bulk = children('/bulk', 20);
    await api.create(['/bulk', ...bulk, ...bulk.flatMap((path) => children(path, 160))]);
    const path = '/services/eu/billing/report';
    client('elect', '--path', path, '--cron', '0 3 1 1 *', '--', 'false');
    await eventually('the job', async () => (await api.znode(`${path}/next`)).size);
    await page.open('candidates');
    await page.shows(`${path} (job)`);
    await page.shows('may be missing');
    await page.change(`candidates${path}`, 'Run now');
    await page.click('Run the job');
    await page.shows('Done.');
    await page.click('Close');
    await page.shows('The last run failed with exit code 1.');
    await page.shows(`${path} (job, last run failed)`);
    await page.shows('Schedule: 0 3 1 1 * (');
    assert.match(await page.text(), /Next run: \d{4}-\d\d-\d\d \d\d:\d\d:00 UTC\./);
    assert.equal(await page.evaluate("document.querySelectorAll('.job-runs .failed .icon-bad').length"), 1);
  },

  async 'the playground names no killed leader'({ page }) {
    await page.open('playground/3/1/kill-1-4000,kill-2-4000,kill-3-4000');
    assert.doesNotMatch(await page.evaluate("document.querySelector('.play').textContent"), /\(leader\)/);
    await page.shows('At the end, there is no leader.');
    await page.open('playground/3/1/kill-3-4000');
    await page.shows('At the end, server 2 is the leader.');
  },

  async 'the playground acts on the selected server'({ page }) {
    const selector = 'document.querySelector(\'[aria-label="Server"]\')';
    await page.open('playground/5/1/-');
    await page.evaluate(`Object.assign(${selector}, { value: '5' }).dispatchEvent(new Event('change'))`);
    await page.type('Servers', '3');
    await page.until(`${selector}?.length === 3`);
    const selected = await page.evaluate(`${selector}.value`);
    await page.click('Kill');
    assert.match(await page.view(), new RegExp(`kill-${selected}-`));
  },

  async 'signing in checks the password and can be undone'({ page, api }) {
    const password = 'grün 密码 ';
    await api.create(['/vault'], 'the payroll');
    await api.permit('/vault', digest('ann', password));
    await page.open('tree/vault');
    await page.click('Sign in');
    await page.signIn('ann', 'wrong');
    await page.shows('Either the password is wrong');
    await page.click('Close');
    await page.click('ann (unverified)');
    await page.click('Sign out');
    await page.click('Sign in');
    await page.signIn('ann', password);
    await page.shows('the payroll');
    await page.click('ann');
    await page.click('Sign out');
    await page.shows('does not allow you to read');

    await api.create(['/of-bob'], '');
    await api.permit('/of-bob', digest('bob', 'secret'));
    await page.open('tree/of-bob');
    await page.click('Sign in');
    await page.signIn('ann', password);
    await page.shows('not verified');
    await page.click('Close');
    await page.shows('ann (unverified)');
    await page.go('tree/vault');
    await page.until("document.querySelector('#user').textContent === 'ann'");
  },

  // This case comes last, because it interrupts the ensemble.
  async 'the link to an election in progress outlives it'({ page, api, ensemble }) {
    const { leader } = await api.get('overview');
    await new Promise((exited) => { ensemble.servers[leader - 1].on('exit', exited).kill('SIGKILL'); });
    await page.open('elections');
    await page.shows('in progress');
    const link = (await page.evaluate("document.querySelector('.past a').hash")).slice(2);
    await page.open(link);
    await page.shows('No leader has been elected yet.');
    ensemble.start(leader - 1);
    await page.shows(`because server ${leader} `);
    await page.open(link);
    await page.shows(`became the leader because server ${leader} `);
    assert.doesNotMatch(await page.evaluate("document.querySelector('#view h1').innerText"), /\b(leads|has|have|is)\b/);
  },
};

/**
 * Runs the cases on a writable console for two servers, and returns the number of failures.
 * `client` starts a matriarch command that is connected to the ensemble.
 */
export async function runActions(url, ensemble, client, pictures) {
  const errors = [];
  const browser = await openBrowser(url, (method, params) => {
    if (method === 'Runtime.exceptionThrown') errors.push(params.exceptionDetails.exception?.description);
    else if (method === 'Fetch.requestPaused') browser.ask('Fetch.failRequest', { requestId: params.requestId, errorReason: 'TimedOut' });
  });
  await browser.ask('Emulation.setDeviceMetricsOverride', { width: 1440, height: 900, deviceScaleFactor: 1, mobile: false });
  const page = pageOf(url, browser);
  let failures = 0;
  for (const [name, run] of Object.entries(CASES).filter(([one]) => new RegExp(process.env.CASES ?? '').test(one))) {
    try {
      await run({ page, api: apiOf(url), client, ensemble });
      assert.deepEqual(errors, []);
      console.log(`${name}: ok`);
    } catch (error) {
      failures++;
      console.log(`${name}: FAILED: ${error.message}`);
    }
    errors.length = 0;
    await browser.ask('Fetch.disable');
    const { data } = await browser.ask('Page.captureScreenshot', { format: 'png' });
    writeFileSync(join(pictures, `${name.replaceAll(' ', '-')}.png`), Buffer.from(data, 'base64'));
  }
  await browser.close();
  return failures;
}
